// Mutation testing of the course: node benches/mutants.mjs [COMMAND [EXERCISE…]]
// Changes each reference solution in one place at a time, and runs `quorate test` on it.
// Exits with 1 if a mutant passes that mutants.json does not explain. The command is that of `cargo build --profile dist`,
// unless another is named.
import { execFile } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { availableParallelism, tmpdir } from "node:os";
import { join } from "node:path";
import { parse } from "acorn";

const EXERCISES = ["register", "weighted-vote", "election", "log", "reads"];
/** @type {Record<string, string[]>} */
const OPERATORS = {
  "<": ["<=", ">"],
  "<=": ["<", ">="],
  ">": [">=", "<"],
  ">=": [">", "<="],
  "===": ["!=="],
  "!==": ["==="],
  "??=": ["="],
  "&&=": ["="],
};

/**
 * What a piece of code may be replaced with.
 * @param {import("acorn").AnyNode} node
 * @param {boolean} isCondition
 * @param {(node: import("acorn").Node) => string} text
 * @returns {string[]}
 */
function replacements(node, isCondition, text) {
  if (node.type === "ExpressionStatement") return [";"];
  if (node.type === "CallExpression" && /^Math\.(min|max)$/.test(text(node.callee))) return node.arguments.map(text);
  const constants = isCondition ? ["true", "false"] : [];
  if (!("operator" in node && "left" in node)) return constants;
  const [left, right] = [node.left, node.right].map(text);
  if (node.operator === "&&" || node.operator === "||") return [...constants, left, right];
  return [...constants, ...(OPERATORS[node.operator] ?? []).map((other) => `${left} ${other} ${right}`)];
}

/**
 * The mutants of each function, unless an earlier exercise has the very same function.
 * @param {string} source
 * @param {string} earlier The solution of the exercise before.
 * @returns {{ name: string, source: string }[]}
 */
function mutants(source, earlier) {
  const found = [];
  const brief = (/** @type {string} */ code) => code.replace(/\s+/g, " ");
  const text = (/** @type {import("acorn").Node} */ node) => source.slice(node.start, node.end);
  const visit = (/** @type {import("acorn").AnyNode} */ node, /** @type {string} */ within, isCondition = false) => {
    const before = source.slice(0, node.start);
    for (const code of replacements(node, isCondition, text)) {
      const name = `${within}: ${brief(text(node))} → ${code === ";" ? "dropped" : brief(code)}`;
      const twins = found.filter((mutant) => mutant.name.startsWith(name)).length;
      found.push({ name: twins > 0 ? `${name} (${twins + 1})` : name, source: before + code + source.slice(node.end) });
    }
    const condition = node.type === "IfStatement" || node.type === "ConditionalExpression" ? node.test : undefined;
    for (const child of Object.values(node).flat()) {
      if (child?.type) visit(child, within, child === condition);
    }
  };
  const file = parse(source, { ecmaVersion: "latest", sourceType: "module", preserveParens: true });
  const code = (/** @type {string} */ text) => text.replace(/\/\/.*|\s/g, "");
  for (const statement of file.body) {
    const declared = statement.type === "ExportNamedDeclaration" ? statement.declaration : statement;
    if (declared?.type !== "FunctionDeclaration") continue;
    if (!code(earlier).includes(code(text(statement)))) visit(declared, declared.id.name);
  }
  return found;
}

const read = (/** @type {string} */ path) => readFileSync(new URL(path, import.meta.url), "utf8");
const [command = "target/dist/quorate", ...chosen] = process.argv.slice(2);
const explained = JSON.parse(read("mutants.json"));
const folder = mkdtempSync(join(tmpdir(), "quorate-mutants-"));

let files = 0;

/** @param {string} source @returns {Promise<boolean>} */
function passes(source) {
  const file = join(folder, `${files++}.js`);
  writeFileSync(file, source);
  return new Promise((resolve, reject) => {
    execFile(command, ["test", file], (error) => (error && error.code !== 1 ? reject(error) : resolve(!error)));
  });
}

const solution = (/** @type {string} */ exercise) => read(`../src/quorate/scenario/exercises/${exercise}.js`);
const table = {};
try {
  for (const exercise of chosen.length > 0 ? chosen : EXERCISES) {
    if (!(await passes(solution(exercise)))) throw new Error(`the solution of ${exercise} fails`);
    const row = (table[exercise] = { caught: 0, explained: 0, unexplained: 0 });
    const earlier = EXERCISES[EXERCISES.indexOf(exercise) - 1];
    const waiting = mutants(solution(exercise), earlier ? solution(earlier) : "").values();
    const work = async () => {
      for (const { name, source } of waiting) {
        const fate = !(await passes(source)) ? "caught" : explained[exercise]?.[name] ? "explained" : "unexplained";
        row[fate] += 1;
        console.log(`${fate.padEnd(11)} ${exercise}, ${name}`);
      }
    };
    await Promise.all(Array.from({ length: availableParallelism() }, work));
  }
} finally {
  rmSync(folder, { recursive: true });
}
console.table(table);
process.exitCode = Object.values(table).some((row) => row.unexplained > 0) ? 1 : 0;
