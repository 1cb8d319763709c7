// Writes a Rust module that names every public item of some crates with its type, from rustdoc's JSON of them.
// Usage: node surface.mjs quorate_lab.json quorate_protocols.json quorate.json [EARLIER.rs…] > surface.rs
// It leaves out what the modules of earlier releases already name in the same way.

import { readFileSync } from "node:fs";

/** The structs that can gain fields, as programs build them with `..` or a constructor. */
const GROWING = ["Scenario", "Spec", "Details", "Inspection", "Goals"];
/** Traits that cannot be named in a bound, or that nobody relies on. */
const IGNORED = /^(Structural|Trivial|Freeze|Unpin|UnsafeUnpin|UnwindSafe|RefUnwindSafe|Drop|Deserialize)/;
const PRELUDE = /^(Option|Result|Vec|String|Box|Fn|FnMut|FnOnce|From|Into|Default|Clone|Copy|Send|Sync|Sized|AsRef|(Partial)?(Eq|Ord)|\w*Iterator)$/;

/** @param {string} ending @returns {string[]} The texts of the given files with this ending. */
const textsOf = (ending) => process.argv.slice(2).filter((file) => file.endsWith(ending)).map((file) => readFileSync(file, "utf8"));
const crates = textsOf(".json").map((text) => JSON.parse(text));
const kindOf = (item) => Object.keys(item.inner)[0];
const isOpen = (item) => item.attrs.includes("non_exhaustive");

/** The public items, by the path of their definition; each with the first path by which it can be named. */
const items = new Map();
/** All other paths: re-exports and macros. */
const aliases = [];

function walk(crate, module, path) {
  for (const child of module.inner.module.items.map((id) => crate.index[id]).filter(Boolean)) {
    const { use } = child.inner;
    const item = use ? crate.index[use.id] : child;
    const name = `${path}::${use?.name ?? child.name}`;
    const defined = item && crate.paths[item.id]?.path.join("::");
    if (item?.inner.module) walk(crate, item, use?.is_glob ? path : name);
    else if (!item || item.inner.macro || items.has(defined)) aliases.push(name);
    else items.set(defined, { crate, item, path: name });
  }
}
for (const crate of crates) walk(crate, crate.index[crate.root], crate.index[crate.root].name);

// A type is imported unless an earlier one has its name.
const imports = new Map();
for (const entry of items.values()) {
  const name = entry.path.split("::").at(-1);
  const isType = ["struct", "enum", "trait", "type_alias"].includes(kindOf(entry.item));
  if (isType && !imports.has(name) && !PRELUDE.test(name)) imports.set(name, entry.path);
  entry.name = imports.get(name) === entry.path ? name : entry.path;
}

/** Thrown for a type that outsiders cannot name. */
class Unnamed extends Error {}

/** The crate and the `Self` of what is being written, and the lifetime that stands for all but `'static`. */
let scope;

function pathOf({ id, args }) {
  const path = scope.crate.paths[id]?.path;
  if (!path) throw new Unnamed();
  const [root, module, last] = [path[0], path[1], path.at(-1)];
  let name = items.get(path.join("::"))?.name;
  if (["core", "alloc", "std"].includes(root)) name = PRELUDE.test(last) && module !== "fmt" ? last : `std::${module}::${last}`;
  else if (!root.startsWith("quorate")) name = `${root.replace(/_(core|builder)$/, "")}::${last}`;
  if (!name) throw new Unnamed();
  if (args?.parenthesized) return name + signature(args.parenthesized.inputs, args.parenthesized.output);
  const { args: given = [], constraints = [] } = args?.angle_bracketed ?? {};
  const list = [
    ...given.map((arg) => (arg.type ? type(arg.type) : arg.lifetime ? lifetime(arg.lifetime) : arg.const.expr)),
    ...constraints.map(({ name, binding }) => `${name} = ${type(binding.equality.type)}`),
  ];
  return list.length ? `${name}<${list.join(", ")}>` : name;
}

const lifetime = (name) => (name === "'static" ? name : scope.lifetime);
const signature = (inputs, output) => `(${inputs.map(type).join(", ")})${output ? ` -> ${type(output)}` : ""}`;
const bounds = (list) => list.flatMap(({ trait_bound: bound, outlives }) =>
  bound ? (bound.modifier === "maybe" ? "?" : "") + pathOf(bound.trait) : outlives === "'static" ? outlives : []).join(" + ");

function type(of) {
  const [[kind, it]] = Object.entries(of);
  switch (kind) {
    case "resolved_path": return pathOf(it);
    case "generic": return it === "Self" ? scope.self : it;
    case "primitive": return it === "never" ? "!" : it;
    case "tuple": return `(${it.map(type).join(", ")}${it.length === 1 ? "," : ""})`;
    case "slice": return `[${type(it)}]`;
    case "array": return `[${type(it.type)}; ${it.len}]`;
    case "borrowed_ref": return `&${it.lifetime === "'static" ? "'static " : ""}${it.is_mutable ? "mut " : ""}${type(it.type)}`;
    case "dyn_trait": return `dyn ${it.traits.map(({ trait }) => pathOf(trait)).join(" + ")}`;
    // An associated type in it cannot have an anonymous lifetime.
    case "impl_trait": return `impl ${bounds(it).replace(/(= \(?)&(?!')/, "$1&'static ")}`;
    case "function_pointer": return `fn${signature(it.sig.inputs.map(([, input]) => input), it.sig.output)}`;
    case "qualified_path": return `<${type(it.self_type)} as ${pathOf(it.trait)}>::${it.name}`;
    default: throw new Unnamed();
  }
}

/** A type, or `_` where it cannot be written in an expression. */
function loosely(of) {
  try {
    return /\bimpl /.test(type(of)) ? "_" : type(of);
  } catch (error) {
    if (error instanceof Unnamed) return "_";
    throw error;
  }
}

const typeParameters = ({ params }) => params.filter(({ kind }) => kind.const || (kind.type && !kind.type.is_synthetic));
const parameters = (generics) => typeParameters(generics).map(({ name, kind }) =>
  kind.const ? `const ${name}: ${type(kind.const.type)}` : kind.type.bounds.length ? `${name}: ${bounds(kind.type.bounds)}` : name);
const predicates = (generics) => generics.where_predicates.flatMap(({ bound_predicate: it }) => (it ? `${type(it.type)}: ${bounds(it.bounds)}` : []));
const angled = (list) => (list.length ? `<${list.join(", ")}>` : "");
const letter = (place) => String.fromCharCode(97 + place);

const lines = [];

/** Adds a function, which `write` gives from its parameters on, unless it needs a type that cannot be named. */
function add(write, qualifier = "") {
  try {
    lines.push(`${qualifier}fn _${lines.length}${write()}`);
  } catch (error) {
    if (!(error instanceof Unnamed)) throw error;
  }
}

/** Uses a function or a constant. `outer` gives the generic parameters of its `impl` or trait. */
function member(item, path, outer = () => []) {
  const { function: fn, constant, assoc_const, static: fixed } = item.inner;
  const value = (constant ?? assoc_const ?? fixed)?.type;
  // A list of all cases may grow.
  if (value?.array) add(() => `${angled(outer())}() { is::<&[${loosely(value.array.type)}]>(&${path}) }`);
  else if (value) add(() => `${angled(outer())}() { is::<${loosely(value)}>(${path}) }`);
  if (!fn) return;
  add(() => {
    const { inputs, output } = fn.sig;
    const given = angled(typeParameters(fn.generics).map(({ name }) => name));
    const call = `${path}${given && `::${given}`}(${inputs.map((_, place) => letter(place)).join(", ")})`;
    const taken = inputs.map(([, input], place) => `${letter(place)}: ${type(input)}`).join(", ");
    const where = predicates(fn.generics).join(", ");
    const body = output ? `is::<${loosely(output)}>(${call})` : call;
    return `${angled([...outer(), ...parameters(fn.generics)])}(${taken})${where && ` where ${where}`} { ${body} }`;
  }, fn.header.is_const ? "const " : "");
}

const get = (ids) => ids.map((id) => scope.crate.index[id]).filter(Boolean);

/** The public fields of a struct or a variant, and whether these are all. */
function fieldsOf({ kind }) {
  const named = kind.plain ?? kind.struct;
  const ids = named?.fields ?? kind.tuple ?? [];
  const fields = get(ids).map(({ name, inner }) => ({ name, type: loosely(inner.struct_field) }));
  return { fields, isWhole: !named?.has_stripped_fields && fields.length === ids.length };
}

function data(item, name) {
  const it = item.inner.struct ?? item.inner.enum;
  const own = typeParameters(it.generics).map(({ name }) => name);
  const self = name + angled([...it.generics.params.filter(({ kind }) => kind.lifetime).map(() => "'static"), ...own]);
  const head = () => `${angled(parameters(it.generics))}(a: ${self})`;
  scope.self = self;
  if (item.inner.enum) {
    const arms = get(it.variants).map((variant) => {
      const { fields } = fieldsOf(variant.inner.variant);
      const pattern = fields.map(({ name }, place) => `${name}: ${letter(place)}`).concat(isOpen(variant) ? ".." : []).join(", ");
      const uses = fields.map(({ type }, place) => `is::<${type}>(${letter(place)})`).join("; ");
      return `${name}::${variant.name}${variant.inner.variant.kind === "plain" ? "" : ` { ${pattern} }`} => {${uses && ` ${uses} `}}`;
    });
    add(() => `${head()} { match a { ${arms.join(" ")}${isOpen(item) || it.has_stripped_variants ? " _ => {}" : ""} } }`);
  } else {
    const { fields, isWhole } = fieldsOf(it);
    const isClosed = isWhole && !isOpen(item)  && !GROWING.includes(item.name);
    const body = isClosed
      ? `_ = ${name} { ${fields.map(({ name, type }) => `${name}: any::<${type}>()`).join(", ")} }`
      : fields.map(({ name, type }) => `is::<&${type}>(&a.${name})`).join("; ");
    if (body) add(() => `${head()} { ${body} }`);
  }
  const impls = get(it.impls).map(({ inner }) => inner.impl).filter((one) => !one.blanket_impl && !one.is_negative);
  const isOwn = (one) => one.for.resolved_path?.id === item.id && !typeParameters(one.generics).length;
  const traits = impls.filter((one) => one.trait && isOwn(one) && !IGNORED.test(one.trait.path.split("::").at(-1)));
  scope.lifetime = "'static";
  const named = traits.map(({ trait }) => loosely({ resolved_path: trait })).filter((name) => name !== "_");
  if (named.length && !own.length) add(() => `() where ${self}: ${named.join(" + ")} {}`);
  scope.lifetime = "'_";
  for (const one of impls.filter(({ trait }) => !trait)) {
    scope.self = type(one.for);
    const owner = scope.self.includes("<") ? `<${scope.self}>` : scope.self;
    for (const inner of get(one.items)) member(inner, `${owner}::${inner.name}`, () => parameters(one.generics));
  }
}

/** Uses all items of a trait, and implements it with the required ones alone if it stands on no other. */
function trait(item, name) {
  const { generics, items: ids, bounds: supertraits } = item.inner.trait;
  const members = get(ids);
  const bound = name + angled(typeParameters(generics).map(({ name }) => name));
  scope.self = "This";
  for (const inner of members) member(inner, `<This as ${bound}>::${inner.name}`, () => [...parameters(generics), `This: ${bound}`]);
  if (supertraits.length || generics.params.length || members.some(({ inner }) => !inner.function)) return;
  const method = ({ name, inner: { function: { sig, generics } } }) => {
    const inputs = sig.inputs.map(([name, input]) => `${name === "self" ? name : "_"}: ${type(input)}`);
    return `fn ${name}${angled(parameters(generics))}(${inputs.join(", ")})${sig.output ? ` -> ${type(sig.output)}` : ""} { any() }`;
  };
  const required = members.filter(({ inner }) => !inner.function.has_body);
  add(() => `() { struct This; impl ${name} for This { ${required.map(method).join(" ")} } }`);
}

for (const { crate, item, name } of items.values()) {
  scope = { crate, lifetime: "'_" };
  if (item.inner.struct || item.inner.enum) data(item, name);
  else if (item.inner.trait) trait(item, name);
  else member(item, name);
}

const types = [...items.values()].filter(({ item, path, name }) => name === path && !item.inner.function);
const uses = [...imports.values()].map((path) => `use ${path};`);

/**
 * What a line of a module demands: its text without its number, and with the paths of imported names.
 * @param {string[]} module Its lines.
 * @returns {(line: string) => string}
 */
function meaningIn(module) {
  const imported = module.map((line) => line.match(/^use (\S+::(\w+));$/)).filter(Boolean);
  const paths = new Map(imported.map(([, path, name]) => [name, path]));
  return (line) => line.replace(/fn _\d+/, "fn").replace(/(?<!::)\b\w+/g, (name) => paths.get(name) ?? name);
}

const earlier = new Set(textsOf(".rs").map((text) => text.split("\n")).flatMap((module) => module.map(meaningIn(module))));
const meaning = meaningIn(uses);
/** @param {string} line */
const isNew = (line) => !earlier.has(meaning(line));

console.log([
  "// Written by surface.mjs. Nothing here is called: it only has to compile.\n",
  ...uses,
  ...[...types.map(({ path }) => path), ...aliases].map((path) => `use ${path} as _;`).filter(isNew),
  "\nconst fn is<T>(value: T) { std::mem::forget(value) }",
  "fn any<T>() -> T { unreachable!() }\n",
  ...lines.filter(isNew),
].join("\n"));
