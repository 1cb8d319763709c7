// One instance of QuickJS in wasm, driven through its C interface: the package's own wrapper can only start asynchronously.
//
// A passed limit is a trap, or an exception thrown through the wasm, so no script can catch it. All state is in the
// memory, and restoring an image makes the instance whole again. The calls are those of
// src/quorate/script/sandbox/native.rs, in the same order, so that both count the same steps.

/** @typedef {bigint} Value A `JSValue`: its tag in the upper half, a pointer or number in the lower. */
/** @typedef {{ heap: Uint8Array, hooks: Record<string, Value> }} Image A realm between two events. */

/** The stack is the first MiB of the memory, and grows down: running out of it is a trap. */
const HEAP_START = 1 << 20;
/** What a script gets of the stack. The rest is for finding its line after a trap. */
const STACK_BYTES = 192 << 10;
/** Room that a realm has from the start, so that most never grow, and their instances can be used again. */
const ROOM_BYTES = 512 << 10;
/** Rounds of the loops in QuickJS itself for one event: see xtask/fuel.mjs. */
const FUEL = 120e6;
const PAGE_BYTES = 1 << 16;
/** Eval, RegExp, JSON, Map and Set, Promise. */
const INTRINSICS = 0b1010_1110;
const EVAL_COMPILE_MODULE = 1 | 8 | 32;
const UNDEFINED = 3n << 32n;
const EXCEPTION = 6n << 32n;
const HOOKS = ["start", "onRejected", "onHandled", "expect", "load", "begin", "end", "describe", "lineOfStop"];
/** Thrown when QuickJS holds an exception of the script. */
const PENDING = Symbol();

const encoder = new TextEncoder();
const decoder = new TextDecoder("utf-8", { ignoreBOM: true });
const lowerHalf = (/** @type {Value} */ value) => Number(BigInt.asIntN(32, value));

export class Machine {
  /** @type {any} The exports of the wasm. */
  #c;
  /** @type {Record<string, Value>} What the prelude returned. */
  #hooks = {};
  #context = 0;
  #polls = 0;
  #lastPollMs = 0;
  #spentMs = 0;
  #limits;

  /** @param {WebAssembly.Module} module @param {number[]} limits */
  constructor(module, [polls, bytes, ms, pollMs]) {
    this.#limits = { polls, bytes, ms, pollMs };
    /** @type {Record<string, Record<string, Function>>} */
    const imports = {};
    // Clock, randomness, files and modules: all of them do nothing.
    for (const { module: from, name } of WebAssembly.Module.imports(module)) (imports[from] ??= {})[name] = () => 0;
    imports.env.host_interrupt = this.#poll.bind(this);
    imports.env.host_promise_rejection = this.#trackRejection.bind(this);
    imports.env.host_call = this.#stop.bind(this);
    this.#c = new WebAssembly.Instance(module, imports).exports;
  }

  /** The size of an image. @returns {number} */
  get bytes() {
    return this.#c.memory.buffer.byteLength - HEAP_START;
  }

  /** How often QuickJS has asked whether to go on during the last call. */
  get polls() {
    return this.#polls;
  }

  /** Starts the realm of a new instance. @param {string} prelude @param {string} driver @param {string} source */
  boot(prelude, driver, source) {
    const c = this.#c;
    this.#run(() => {
      this.#createContext();
      const stop = this.#unbox(this.#withText("stop", (name, length) => c.qjs_new_host_function(name, length, 1)));
      const hooks = this.#apply(this.#evaluateFunction(prelude), stop);
      for (const name of HOOKS) this.#hooks[name] = this.#property(hooks, name);
      this.#apply(this.#hooks.start, this.#evaluateFunction(driver));
      const module = this.#compileModule(source, "node.js");
      this.#apply(this.#hooks.expect, this.#checked(c.JS_EvalFunction(this.#context, module)));
      this.#drainJobs();
      this.#apply(this.#hooks.load, this.#exportsOf(module));
    });
  }

  /** Hands an event to the realm, and returns its answer. @param {string} input */
  call(input) {
    return this.#run(() => {
      const text = this.#withText(input, (start, length) => this.#c.JS_NewStringLen(this.#context, start, length));
      this.#apply(this.#hooks.begin, this.#checked(text));
      this.#drainJobs();
      return this.#takeString(this.#apply(this.#hooks.end));
    });
  }

  /** @returns {Image} */
  save() {
    return { heap: new Uint8Array(this.#c.memory.buffer, HEAP_START).slice(), hooks: this.#hooks };
  }

  /** @param {Image} image No smaller than `bytes`, since a memory cannot shrink. */
  restore({ heap, hooks }) {
    if (heap.length > this.bytes) this.#c.memory.grow((heap.length - this.bytes) / PAGE_BYTES);
    new Uint8Array(this.#c.memory.buffer).set(heap, HEAP_START);
    this.#hooks = hooks;
    this.#context = this.#c.qjs_get_context_ptr();
  }

  #createContext() {
    const c = this.#c;
    c._initialize();
    c.free(c.malloc(ROOM_BYTES));
    c.qjs_init2(INTRINSICS);
    c.qjs_set_max_stack_size(0);
    c.qjs_set_memory_limit(this.#limits.bytes);
    c.qjs_set_interrupt_handler(1);
    c.qjs_set_promise_rejection_handler(1);
    this.#context = c.qjs_get_context_ptr();
  }

  /** Does `work` within the limits of one event, or throws `CAUSE LINE [MESSAGE]`. @template T @param {() => T} work */
  #run(work) {
    /** @type {{ result: T } | { report: string }} */
    let outcome;
    this.#arm(STACK_BYTES);
    try {
      try {
        outcome = { result: work() };
      } catch (error) {
        if (error !== PENDING) throw error;
        outcome = { report: this.#takeString(this.#apply(this.#hooks.describe, this.#c.JS_GetException(this.#context))) };
      }
      if (this.#polls > this.#limits.polls) throw "steps";
    } catch (error) {
      throw `${this.#limitOf(error)} ${this.#lineOfStop()}`;
    }
    if ("report" in outcome) throw outcome.report;
    return outcome.result;
  }

  /** @param {number} stackBytes */
  #arm(stackBytes) {
    this.#polls = 0;
    this.#c.fuel.value = FUEL;
    this.#c.__stack_pointer.value = stackBytes;
  }

  /** @param {unknown} error */
  #limitOf(error) {
    if (this.#polls > this.#limits.polls || this.#c.fuel.value === 0) return "steps";
    if (typeof error === "string") return error;
    // What is left is the end of a stack: that in the memory, or the browser's.
    return error === PENDING ? "memory" : "depth";
  }

  /** The frames of the stopped script are still on its part of the stack. */
  #lineOfStop() {
    try {
      this.#arm(HEAP_START);
      this.#c.qjs_set_memory_limit(0);
      return lowerHalf(this.#apply(this.#hooks.lineOfStop));
    } catch {
      return 0;
    }
  }

  #poll() {
    const now = performance.now();
    this.#spentMs = this.#polls++ === 0 ? 0 : this.#spentMs + Math.min(now - this.#lastPollMs, this.#limits.pollMs);
    this.#lastPollMs = now;
    if (this.#polls > this.#limits.polls + 1) throw "steps";
    if (this.#spentMs > this.#limits.ms) throw "clock";
    // At first QuickJS interrupts the script itself, which gives the exact line. The prelude sees that, and stops.
    return Number(this.#polls > this.#limits.polls);
  }

  /** The prelude's `stop(limit)`. @param {number[]} call The last points to the arguments. */
  #stop(...call) {
    throw this.#takeString(this.#unbox(new DataView(this.#c.memory.buffer).getUint32(call[4], true)));
  }

  /** @param {number} promise @param {number} reason @param {number} isHandled */
  #trackRejection(promise, reason, isHandled) {
    this.#apply(isHandled ? this.#hooks.onHandled : this.#hooks.onRejected, this.#unbox(promise), this.#unbox(reason));
  }

  #drainJobs() {
    while (this.#c.qjs_is_job_pending()) {
      if (this.#c.qjs_execute_pending_job() < 0) throw PENDING;
    }
  }

  /** @param {string} code @param {string} name */
  #compileModule(code, name) {
    return this.#withText(name, (file) =>
      this.#withText(code, (start, length) => this.#checked(this.#c.JS_Eval(this.#context, start, length, file, EVAL_COMPILE_MODULE))));
  }

  /** Evaluates a function expression as a module, which takes the same steps as natively. @param {string} expression */
  #evaluateFunction(expression) {
    const module = this.#compileModule(`export default ${expression}`, "./sandbox");
    this.#checked(this.#c.JS_EvalFunction(this.#context, module));
    return this.#property(this.#exportsOf(module), "default");
  }

  /** @param {Value} module */
  #exportsOf(module) {
    return this.#checked(this.#c.JS_GetModuleNamespace(this.#context, lowerHalf(module)));
  }

  /** @param {Value} object @param {string} name @returns {Value} */
  #property(object, name) {
    return this.#withText(name, (key) => this.#c.JS_GetPropertyStr(this.#context, object, key));
  }

  /** Calls a function, and frees the arguments. @param {Value} callee @param {Value[]} values */
  #apply(callee, ...values) {
    const list = this.#allocate(8 * values.length);
    new BigInt64Array(this.#c.memory.buffer, list, values.length).set(values);
    const result = this.#c.JS_Call(this.#context, callee, UNDEFINED, values.length, list);
    for (const value of values) this.#c.JS_FreeValue(this.#context, value);
    this.#c.free(list);
    return this.#checked(result);
  }

  /** @param {Value} value */
  #checked(value) {
    if (value === EXCEPTION) throw PENDING;
    return value;
  }

  /** Takes a value out of the box in which the `qjs_` functions pass it. @param {number} box */
  #unbox(box) {
    const value = new DataView(this.#c.memory.buffer).getBigInt64(box, true);
    this.#c.free(box);
    return value;
  }

  /** @param {number} bytes @returns {number} */
  #allocate(bytes) {
    const start = this.#c.malloc(bytes);
    if (!start) throw "memory";
    return start;
  }

  /** Lends a text to C. @template T @param {string} text @param {(start: number, length: number) => T} use */
  #withText(text, use) {
    const room = 3 * text.length + 1;
    const start = this.#allocate(room);
    const bytes = new Uint8Array(this.#c.memory.buffer, start, room);
    const { written } = encoder.encodeInto(text, bytes);
    bytes[written] = 0;
    const result = use(start, written);
    this.#c.free(start);
    return result;
  }

  /** Reads a string, and frees it. @param {Value} value */
  #takeString(value) {
    const length = this.#allocate(4);
    const start = this.#c.JS_ToCStringLen2(this.#context, length, value, 0);
    if (!start) throw "memory";
    const { buffer } = this.#c.memory;
    const text = decoder.decode(new Uint8Array(buffer, start, new DataView(buffer).getUint32(length, true)));
    this.#c.JS_FreeCString(this.#context, start);
    this.#c.JS_FreeValue(this.#context, value);
    this.#c.free(length);
    return text;
  }
}
