// Writes the types of a scenario document, from its schema: node types.mjs SCHEMA.json > scenario.d.ts

import { readFileSync } from "node:fs";

const { $defs, ...document } = JSON.parse(readFileSync(process.argv[2], "utf8"));

const nameOf = (def) => def.replace(/(?:^|_)(.)/g, (_, letter) => letter.toUpperCase());
const doc = ({ description }) => (description ? `/** ${description} */\n` : "");
const indented = (text) => text.replace(/^/gm, "  ");
// Programs read these types too, so a field cannot gain alternatives: a time is a number, and a story step's trigger is a claim.
const isTyped = ({ $ref }) => $ref !== "#/$defs/anchor";
const either = (schemas) => [...new Set(schemas.filter(isTyped).map(type))].join(" | ");

/** What a schema says in the words of TypeScript; bounds and patterns are left to whoever reads the document. */
function type(schema) {
  if (schema.$ref) return nameOf(schema.$ref.split("/").pop());
  if ("const" in schema) return JSON.stringify(schema.const);
  if (schema.enum) return schema.enum.map((value) => JSON.stringify(value)).join(" | ");
  const choice = schema.anyOf ?? schema.oneOf;
  if (choice) return either(choice);
  if (Array.isArray(schema.type)) return type({ ...schema, type: schema.type[0] });
  switch (schema.type) {
    case "object": return schema.properties ? object(schema) : `Record<string, ${either(values(schema))}>`;
    case "array": return schema.items ? `Array<${type(schema.items)}>` : "unknown[]";
    case "integer": return "number";
    case undefined: return "unknown";
    default: return schema.type;
  }
}

/** The schemas of the values of an object that may have any field, or any whose name has a pattern. */
const values = ({ patternProperties, additionalProperties }) =>
  patternProperties ? Object.values(patternProperties) : [additionalProperties || {}];

function object({ properties, required = [] }) {
  const fields = Object.entries(properties).map(([name, schema]) =>
    indented(`${doc(schema)}${name}${required.includes(name) ? "" : "?"}: ${type(schema)};`));
  return `{\n${fields.join("\n")}\n}`;
}

const declared = (name, schema) => `${doc(schema)}export type ${name} = ${type(schema)};\n`;

// What is a protocol's own is a matter of conditions, which types do not have.
const { own, anchor, ...shared } = $defs;
console.log("// Made from scenario.schema.json.\n");
console.log([declared("Scenario", document), ...Object.entries(shared).map(([def, schema]) => declared(nameOf(def), schema))].join("\n"));
