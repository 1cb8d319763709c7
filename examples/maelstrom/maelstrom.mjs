// Maelstrom's protocol, and the operations of its workload lin-kv.

import { createInterface } from "node:readline";

/** @typedef {Record<string, any>} Body */

export const node = { me: "", nodes: /** @type {string[]} */ ([]) };

/** @type {(dest: string, body: Body) => void} */
export const send = (dest, body) => console.log(JSON.stringify({ src: node.me, dest, body }));

/** @type {(dest: string, request: Body, body: Body) => void} */
export const reply = (dest, request, body) => send(dest, { ...body, in_reply_to: request.msg_id });

/**
 * Answers `init`, and passes on every other message.
 * @param {(src: string, body: Body) => void} handle
 */
export function serve(handle) {
  createInterface({ input: process.stdin }).on("line", (line) => {
    const { src, body } = JSON.parse(line);
    if (body.type !== "init") return handle(src, body);
    node.me = body.node_id;
    node.nodes = body.node_ids;
    reply(src, body, { type: "init_ok" });
  });
}

/**
 * The value of a key after a read, a write or a cas, and the answer.
 * @param {number | undefined} value
 * @param {Body} request
 * @returns {[number | undefined, Body]}
 */
export function apply(value, request) {
  if (request.type === "write") return [request.value, { type: "write_ok" }];
  if (value === undefined) return [value, { type: "error", code: 20, text: "no such key" }];
  if (request.type === "read") return [value, { type: "read_ok", value }];
  if (value !== request.from) return [value, { type: "error", code: 22, text: "another value" }];
  return [request.to, { type: "cas_ok" }];
}
