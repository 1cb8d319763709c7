// Runs in the interpreter, beside a script: gives it its `node`, and lists what it does in a step. Each line of the list has
// a name, a line of the script and JSON values, with tabs between them. `step.rs` checks them.

/** @import { ArrayCache, Serialised } from "./disk.js" */
/** @typedef {string | {0: number, 1: Rule[]}} Rule A node, or at least so many of these rules. */

/**
 * @param {(callee: Function) => number} lineOfCaller
 * @param {(disk: unknown, log: unknown) => Serialised} serialise From `disk.js`.
 */
(lineOfCaller, serialise) => {
  "use strict";
  const { parse, stringify } = JSON;
  const { isFinite } = Number;
  const includes = Function.prototype.call.bind(String.prototype.includes);
  /** The maximum total length of the cached names. */
  const NAMES_LENGTH_MAX = 2048;
  /** @type {Record<string, string>} The JSON of node and timer names. */
  const quotedNames = Object.create(null);
  let namesLength = 0;
  /** @type {Record<string, any>} */
  let script = {};
  let calls = "";
  /** @type {[unknown] | undefined} */
  let thrown;
  /** @type {number | Rule} */
  let rule = 0;
  /** @type {Record<string, unknown>} */
  const shown = Object.create(null);
  /** @type {unknown} */
  let log;
  /** What was last listed. */
  const listed = { disk: "{}", shown: "{}", log: "null", cache: /** @type {ArrayCache | undefined} */ (undefined) };
  // Finding a line is slow, so it is skipped for the many calls of `show` that change nothing.
  let lineOfShow = 0;
  /** The line that first showed the current log array. */
  let lineOfLog = 0;
  /** Whether `shown` may differ from what was last listed. Objects in it can change at any time. */
  let mayShowNews = false;
  /**
   * The statement to locate in the next step. It is set only in a realm that is discarded after that step.
   * @type {{log?: boolean, field?: string, quorum?: boolean} | undefined}
   */
  let probe;

  /**
   * Lists a call. Its line is found faster if `callee` is the function that the script called.
   * @type {(name: string, values: string, callee?: Function) => void}
   */
  const note = (name, values, callee) => void (calls += `${name}\t${lineOfCaller(callee ?? note)}\t${values}\n`);

  /** @type {(value: unknown) => string} */
  const json = (value) => stringify(value) ?? "null";

  /** Like `json`, but cached, because most steps use the same few names. @type {(name: unknown) => string} */
  const quoted = (name) => {
    if (typeof name !== "string") return json(name);
    return quotedNames[name] ?? ((namesLength += name.length) > NAMES_LENGTH_MAX ? json(name) : (quotedNames[name] = json(name)));
  };

  /** @type {(key: string, value: unknown) => unknown} */
  const spelledOut = (_, value) => {
    if (value instanceof Set) return [...value];
    if (value instanceof Map) return Object.fromEntries(value);
    return typeof value === "bigint" || value instanceof Error ? String(value) : value;
  };

  /** Any value, for people to read. @type {(value: unknown) => string} */
  const described = (value) => {
    try {
      return typeof value === "object" ? stringify(value, spelledOut) : String(value);
    } catch {
      return "[circular]";
    }
  };

  /** JSON would silently empty a Set or a Map. @type {(value: unknown, text: string, name: string) => void} */
  const refuseCollections = (value, text, name) => {
    if (!includes(text, "{}")) return;
    stringify(value, (_, part) => (part instanceof Set || part instanceof Map ? note(name, "") : part));
  };

  /** @type {(body: unknown) => string} */
  const message = (body) => {
    const text = json(body);
    refuseCollections(body, text, "set-in-message");
    return text;
  };

  /** @type {(rule: Rule, names: Set<string>) => boolean} */
  const satisfies = (rule, names) =>
    typeof rule === "string" ? names.has(rule) : rule[1].filter((part) => satisfies(part, names)).length >= rule[0];

  /** @type {(name: string) => (...parts: unknown[]) => void} */
  const printer = (name) => function print(...parts) {
    note(name, json(parts.map(described).join(" ")), print);
  };

  const node = {
    me: "",
    nodes: /** @type {readonly string[]} */ ([]),
    others: /** @type {readonly string[]} */ ([]),
    weights: /** @type {Record<string, number>} */ ({}),
    now: 0,
    state: /** @type {any} */ ({}),
    disk: /** @type {any} */ ({}),
    /** @param {Iterable<string>} names */
    isQuorum(names) {
      const set = new Set(typeof names === "object" && names?.[Symbol.iterator] ? names : [""]);
      let weight = 0;
      for (const name of set) weight += node.weights[name];
      if (!(weight >= 0)) note("no-names", json(described(names)));
      const isQuorum = typeof rule === "number" ? weight >= rule : satisfies(rule, set);
      if (isQuorum && probe?.quorum) note("probe", "");
      return isQuorum;
    },
    /** @type {(to: unknown, body: unknown) => void} */
    send: (to, body) => note("send", `${quoted(to)}\t${message(body)}`, send),
    /** @type {(body: unknown) => void} */
    broadcast: (body) => note("broadcast", message(body), broadcast),
    /** @type {(name: unknown, least: unknown, most?: unknown) => void} */
    setTimer(name, least, most = least) {
      note("set", `${quoted(name)}\t${isFinite(least) && isFinite(most) ? `[${least},${most}]` : json([least, most])}`, setTimer);
    },
    /** @type {(name: unknown) => void} */
    cancelTimer: (name) => note("cancel", quoted(name), cancelTimer),
    /** @type {(id: unknown, answer?: any) => void} */
    reply(id, answer = {}) {
      const knowsNobody = answer instanceof Object && "redirect" in answer && answer.redirect === undefined;
      note("reply", `${json(id)}\t${json(knowsNobody ? { redirect: null } : answer)}`, reply);
    },
    /** @param {Record<string, unknown>} facts */
    show(facts) {
      if (typeof facts !== "object" || !facts) return note("no-facts", json(described(facts)));
      const { role, term } = shown;
      for (const name in facts) {
        const fact = facts[name];
        if (name === "log") {
          if (fact !== log) lineOfLog = lineOfCaller(show);
          log = fact;
        } else if (fact === undefined || fact !== shown[name]) {
          shown[name] = Number.isNaN(fact) ? "NaN" : fact;
          mayShowNews = true;
        }
      }
      const isNew = role !== shown.role || term !== shown.term;
      if (isNew && !("votes" in facts)) shown.votes = undefined;
      if (isNew || (mayShowNews && !lineOfShow)) lineOfShow = lineOfCaller(show);
    },
    say: printer("say"),
  };
  const { send, broadcast, setTimer, cancelTimer, reply, show } = node;

  const print = printer("print");
  Object.assign(globalThis, { console: { log: print, info: print, debug: print, warn: print, error: print } });

  /** Keeps an error for the input `throw`, so that what was printed before it is listed. @param {unknown} error */
  const keep = (error) => void (thrown ??= [error]);

  /** Makes the probed state read-only, so that the first write to it throws an error with a line number. */
  function lock() {
    for (const [name, value] of Object.entries(node.disk)) {
      const isLog = probe?.log && (log ? value === log : name === "log");
      if (isLog || name === probe?.field) Object.defineProperty(node.disk, name, { writable: false, configurable: false });
    }
    if (probe?.log) Object.freeze(log);
  }

  /** Lists the disk, the log and what is shown, if they have changed. */
  function changes() {
    const { whole, patch, uncached, log: cache } = serialise(node.disk, log);
    const written = whole === listed.disk ? undefined : (whole ?? patch);
    let lines = "";
    if (written) {
      refuseCollections(uncached, written, "set-on-disk");
      lines = `${whole ? "disk" : "patch"}\t0\t${written}\n`;
      listed.disk = whole ?? "";
    }
    if (cache && cache === listed.cache) {
      if (cache.isChanged) lines += `log\t${lineOfLog}\t[${cache.added}]\t${cache.kept}\n`;
    } else {
      // A log that is `disk.log` is not written twice.
      const entries = log && log === node.disk?.log ? "disk" : json(log);
      if (entries !== listed.log || (entries === "disk" && written)) lines += `log\t${lineOfLog}\t${entries}\n`;
      listed.log = cache ? "" : entries;
      listed.cache = cache;
    }
    if (!mayShowNews) return lines;
    mayShowNews = false;
    for (const name in shown) {
      const type = typeof shown[name];
      if (type === "object" ? shown[name] : type === "function" || type === "bigint") mayShowNews = true;
    }
    let facts = json(shown);
    if (includes(facts, "{}")) facts = stringify(shown, spelledOut);
    return facts === listed.shown ? lines : `${lines}show\t${lineOfShow}\t${(listed.shown = facts)}\n`;
  }

  return {
    /** @param {Record<string, unknown>} exports */
    load(exports) {
      script = exports;
      const handlers = ["start", "message", "timer", "request"];
      const missing = handlers.filter((name) => typeof script[name] !== "function");
      if (missing.length === handlers.length) note("no-handler", "");
      for (const name of missing) note("missing", name);
    },
    /** @param {string} input The name of a handler, the time, new weights if any, and two arguments. */
    begin(input) {
      const { 0: name, 1: now, 2: quorums, 3: first, 4: second } = parse(input);
      if (name === "throw") throw thrown?.[0];
      if (name === "inspect") return note("state", json(Object.entries(node.state).map(([key, value]) => [key, described(value)])));
      if (name === "probe") return void (probe = first);
      node.now = now / 1000;
      lineOfShow = 0;
      if (quorums) [node.weights, rule] = [Object.freeze(Object.fromEntries(quorums[0])), quorums[1]];
      if (name === "start") {
        const nodes = Object.keys(node.weights);
        Object.assign(node, { me: first, nodes, others: nodes.filter((other) => other !== first), disk: parse(second) });
        listed.disk = second;
      }
      if (probe) lock();
      try {
        const result = name === "start" ? script.start?.(node) : script[name]?.(node, first, second);
        if (result && result instanceof Promise) result.catch(keep);
      } catch (error) {
        keep(error);
      }
    },
    end() {
      const list = thrown ? `${calls}thrown\t0\t\n` : changes() + calls;
      calls = "";
      return list;
    },
  };
}
