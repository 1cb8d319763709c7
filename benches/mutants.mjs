// Mutation testing of the course: node benches/mutants.mjs [COMMAND [EXERCISE…]]
// Changes each reference solution in one place at a time, and runs `quorate test` on it.
// Exits with 1 if a mutant passes that mutants.json does not explain. The command is that of `cargo build --profile dist`,
// unless another is named.
import { execFile } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { availableParallelism, tmpdir } from "node:os";
import { join } from "node:path";
import ts from "typescript";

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
 * @param {ts.Node} node
 * @returns {string[]}
 */
function replacements(node) {
  if (ts.isExpressionStatement(node)) return [";"];
  const { parent } = node;
  const isCondition =
    (ts.isIfStatement(parent) && parent.expression === node) || (ts.isConditionalExpression(parent) && parent.condition === node);
  const constants = isCondition ? ["true", "false"] : [];
  if (ts.isCallExpression(node) && /^Math\.(min|max)$/.test(node.expression.getText())) {
    return node.arguments.map((argument) => argument.getText());
  }
  if (!ts.isBinaryExpression(node)) return constants;
  const [left, operator, right] = [node.left, node.operatorToken, node.right].map((part) => part.getText());
  if (operator === "&&" || operator === "||") return [...constants, left, right];
  return [...constants, ...(OPERATORS[operator] ?? []).map((other) => `${left} ${other} ${right}`)];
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
  const visit = (/** @type {ts.Node} */ node, /** @type {string} */ within) => {
    const before = source.slice(0, node.getStart());
    for (const code of replacements(node)) {
      const name = `${within}: ${brief(node.getText())} → ${code === ";" ? "dropped" : brief(code)}`;
      const twins = found.filter((mutant) => mutant.name.startsWith(name)).length;
      found.push({ name: twins > 0 ? `${name} (${twins + 1})` : name, source: before + code + source.slice(node.end) });
    }
    node.forEachChild((child) => visit(child, within));
  };
  const file = ts.createSourceFile("node.js", source, ts.ScriptTarget.Latest, true);
  const code = (/** @type {string} */ text) => text.replace(/\/\/.*|\s/g, "");
  for (const declared of file.statements.filter(ts.isFunctionDeclaration)) {
    if (!code(earlier).includes(code(declared.getText()))) visit(declared, declared.name?.text ?? "");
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
