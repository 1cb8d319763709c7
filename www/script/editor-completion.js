// Completes the node's interface.

import { snippetCompletion } from "@codemirror/autocomplete";
import { completionPath } from "@codemirror/lang-javascript";

/** @typedef {[signature: string, help: string][]} Help `node.send(to, body)` and `node.me` are members; `start(node)` is exported */

/** @param {Help[number]} entry */
function completionOf([signature, info]) {
  const [, owner = "", label, detail] = /^(?:(\w+)\.)?(\w+)(.*)$/.exec(signature) ?? [];
  const template = owner ? label + (detail && "(${})") : `export function ${signature} {\n\t\${}\n}`;
  return { owner, option: snippetCompletion(template, { label, detail, info }) };
}

/**
 * @param {Help} help
 * @returns {import("@codemirror/autocomplete").CompletionSource}
 */
export function complete(help) {
  const all = help.map(completionOf);
  return (context) => {
    const typed = completionPath(context);
    if (!typed) return null;
    const from = context.pos - typed.name.length;
    const owner = typed.path.join(".");
    const beginsLine = from === context.state.doc.lineAt(from).from;
    if (!owner && !(beginsLine && (typed.name || context.explicit))) return null;
    return { from, options: all.filter((known) => known.owner === owner).map(({ option }) => option), validFor: /^\w*$/ };
  };
}
