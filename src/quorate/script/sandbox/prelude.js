// The first code in every realm, natively and on the web. It removes what would make runs differ, notices passed
// limits before a `catch` can, and returns the hooks through which the host drives the realm.
//
// A script may replace any built-in, so whatever guards a limit uses only those that were saved here.

/** @typedef {{ getFileName(): string, getLineNumber(): number }[] | null | undefined} Sites A stack, innermost first. */
/** @typedef {{ load(exports: object): void, begin(text: string): void, end(): string }} Driver */

(/** @type {(limit: "steps" | "memory" | "depth" | "frozen") => void} */ stop) => {
  "use strict";
  /** @type {any} */
  const global = globalThis;
  const { Error, InternalError, Math, String } = global;
  const { apply, defineProperty, getOwnPropertyDescriptor, getPrototypeOf } = Reflect;
  const { captureStackTrace, isError } = Error;
  const { freeze: freezeObject } = Object;
  const { repeat, slice, toWellFormed } = String.prototype;
  const sitesOf = /** @type {() => Sites} */ (getOwnPropertyDescriptor(Error.prototype, "stack")?.get);
  const allocate = repeat.bind(" ");

  /** The most characters or elements that built-ins may go through for one event. Slower ones count four times. */
  const WORK_MAX = 32e6;
  const RESERVE_BYTES = 8192;
  const MESSAGE_MAX = 300;

  /** @type {Driver} */
  let driver;
  /** @type {Map<unknown, { reason: unknown, sites: Sites }>} */
  const unhandled = new Map();
  /** @type {Sites} */
  let thrownAt = null;
  let work = 0;
  /** How many frames are traced for `lineOfCaller`; 0 at other times. */
  let locating = 0;
  let mayFreeze = true;
  let hasFrozen = false;
  let isEvaluated = false;

  /** @param {any} owner @param {string} names @param {string} advice */
  function forbid(owner, names, advice) {
    for (const name of names.split(" ")) {
      owner[name] = function () {
        const prefix = owner === global ? "" : owner === Math ? "Math." : "Date.";
        throw new TypeError(`${prefix}${name} is not available: ${advice}`);
      };
    }
  }

  /** `Math.pow` by multiplications, which round alike everywhere. @param {number} base @param {number} exponent */
  function pow(base, exponent) {
    if (exponent % 1 !== 0) throw new RangeError("Math.pow only supports integer exponents, because other results differ between machines");
    let power = 1;
    for (let rest = Math.abs(exponent); rest > 0; rest = Math.floor(rest / 2), base *= base) {
      if (rest % 2) power *= base;
    }
    return exponent < 0 ? 1 / power : power;
  }

  /** @param {number} amount */
  function charge(amount) {
    if (amount > 0) work += amount;
    if (work > WORK_MAX) {
      stop("steps");
      throw new Error();
    }
  }

  /**
   * Charges for built-ins that are one step however long they take.
   * @param {any} owner @param {string} names @param {number} weight
   */
  function meter(owner, names, weight) {
    for (const name of names.split(" ")) {
      const builtIn = owner[name];
      owner[name] = function (/** @type {unknown[]} */ ...values) {
        charge(weight * (this?.length ?? (typeof values[0] === "string" ? values[0].length : 0)));
        const result = apply(builtIn, this, values);
        if (typeof result === "string") work += weight * result.length;
        return result;
      };
    }
  }

  /**
   * Freezes an object of the script, if that is still allowed. The script must never learn of it. A write to the object throws,
   * and all other ways to tell are behind `revealing`. At either, the realm halts, and the host runs the script
   * again from its start, without freezing.
   * @param {object} value
   */
  function freeze(value) {
    if (!mayFreeze) return false;
    freezeObject(value);
    return (hasFrozen = true);
  }

  function stopFreezing() {
    mayFreeze = false;
    if (hasFrozen) stop("frozen");
  }

  /** Watches built-ins that tell a frozen object from others, or fail to write to it in silence. @param {any} owner @param {string} names */
  function revealing(owner, names) {
    for (const name of names.split(" ")) {
      const builtIn = owner[name];
      defineProperty(owner, name, {
        get: () => (stopFreezing(), builtIn),
        set(value) {
          defineProperty(this, name, { value, writable: true, enumerable: this !== owner, configurable: true });
        },
      });
    }
  }

  /** QuickJS checks its stack in calls of JavaScript, but not where one built-in iterator calls the next. @param {object} iterator */
  function checkDepth(iterator) {
    const owner = /** @type {any} */ (getPrototypeOf(iterator));
    for (const name of ["next", "return"]) {
      const builtIn = owner[name];
      owner[name] = function () {
        return apply(builtIn, this, []);
      };
    }
  }

  /** @param {Sites} sites */
  function lineOf(sites) {
    for (let index = 0; sites && index < sites.length; index++) {
      const line = sites[index].getFileName() === "node.js" ? sites[index].getLineNumber() : 0;
      if (line > 0) return line;
    }
    return 0;
  }

  /** The script's line among some frames of the stack, from the caller of `callee` on. @param {Function} callee @param {number} frames */
  function locate(callee, frames) {
    const traced = { stack: /** @type {Sites} */ (null) };
    try {
      locating = frames;
      captureStackTrace(traced, callee);
      // QuickJS keeps the last trace until something is caught, and meanwhile traces no `throw` of a plain value.
      throw traced;
    } catch (failure) {
      if (failure !== traced) stop(limitOf(failure) ?? "memory");
    }
    locating = 0;
    return lineOf(traced.stack);
  }

  /** Tracing a frame is slow, so the direct caller is tried first. @param {Function} callee A function that is running. */
  function lineOfCaller(callee) {
    return locate(callee, 1) || locate(callee, hooks.frames);
  }

  /** The limit that a thrown value stands for, if any. @param {any} error */
  function limitOf(error) {
    try {
      // Without memory for an error, QuickJS throws null.
      if (error === null) allocate(1 << 20);
      // The reserve stays free in this case, as `stop` needs memory too.
      if (isError(error) && getPrototypeOf(error) === InternalError.prototype) return "memory";
      hooks.reserve = allocate(RESERVE_BYTES);
      if (!isError(error)) return null;
      const message = getOwnPropertyDescriptor(error, "message")?.value;
      return message === "Maximum call stack size exceeded" || message === "stack overflow" ? "depth" : null;
    } catch (failure) {
      return failure === null || getPrototypeOf(/** @type {object} */ (failure)) === InternalError.prototype ? "memory" : "depth";
    }
  }

  function throwUnhandled() {
    for (const { reason, sites } of unhandled.values()) {
      hooks.rejectedAt = sites;
      throw reason;
    }
  }

  const hooks = {
    /** How many frames of a stack are looked at. */
    frames: 10,
    /** Memory that is freed while a stack is traced, so that running out of it has a line too. */
    reserve: allocate(RESERVE_BYTES),
    stoppedAt: /** @type {Sites} */ (null),
    rejectedAt: /** @type {Sites} */ (null),

    /**
     * QuickJS traces the stack of whatever is thrown; `before` and `after` are the host's ways to the two hooks for that.
     * @param {(line: typeof lineOfCaller, freezes: typeof freeze) => Driver} makeDriver @param {Function} [before] @param {Function} [after]
     */
    start(makeDriver, before, after) {
      Error.stackTraceLimit = { __proto__: null, valueOf: before ?? (() => hooks.beforeTrace()) };
      Error.prepareStackTrace = after ?? ((/** @type {unknown} */ error, /** @type {Sites} */ sites) => hooks.afterTrace(error, sites));
      for (const name of ["stackTraceLimit", "prepareStackTrace", "captureStackTrace"]) delete Error[name];
      defineProperty(Error.prototype, "stack", { value: "", writable: true });
      driver = makeDriver(lineOfCaller, freeze);
      // The driver only searches JSON that has already been charged for, so it saves `includes` before this.
      meter(String.prototype, "includes indexOf lastIndexOf normalize padEnd padStart repeat replace replaceAll split toLowerCase toUpperCase", 1);
      revealing(Object, "getOwnPropertyDescriptor getOwnPropertyDescriptors isExtensible isFrozen isSealed");
      // Code that is compiled from a text need not be strict.
      for (const kind of [() => {}, async () => {}, function* () {}, async function* () {}]) revealing(getPrototypeOf(kind), "constructor");
      revealing(global, "Function Reflect eval");
    },
    beforeTrace() {
      if (!locating) hooks.reserve = "";
      return locating || hooks.frames;
    },
    /** @param {unknown} error @param {Sites} sites */
    afterTrace(error, sites) {
      if (locating) return sites;
      const limit = limitOf(error);
      if (limit) {
        hooks.stoppedAt ??= sites;
        stop(limit);
      } else {
        if (lineOf(sites)) thrownAt = sites;
        stopFreezing();
      }
      return sites;
    },
    /** @param {unknown} promise @param {unknown} reason */
    onRejected: (promise, reason) => void unhandled.set(promise, { reason, sites: thrownAt }),
    /** @param {unknown} promise */
    onHandled: (promise) => void unhandled.delete(promise),
    /** @param {Promise<void>} evaluated */
    expect: (evaluated) => void evaluated.then(() => (isEvaluated = true)),
    /** @param {object} exports */
    load(exports) {
      throwUnhandled();
      if (!isEvaluated) throw new Error("a top-level await never resolves");
      driver.load(exports);
    },
    /** @param {string} text */
    begin(text) {
      work = 0;
      driver.begin(text);
    },
    end() {
      if (unhandled.size) throwUnhandled();
      return apply(toWellFormed, driver.end(), []);
    },
    /** A thrown value as `error LINE MESSAGE`. @param {unknown} error */
    describe(error) {
      const line = lineOf(isError(error) ? apply(sitesOf, error, []) : (hooks.rejectedAt ?? thrownAt));
      let text = "the script threw a value that cannot be displayed";
      try {
        text = isError(error) ? String(error) : `Uncaught ${JSON.stringify(error) ?? String(error)}`;
      } catch {
        // Its getters have thrown too.
      }
      return `error ${line} ${apply(toWellFormed, apply(slice, text, [0, MESSAGE_MAX]), [])}`;
    },
    lineOfStop: () => (hooks.stoppedAt ? lineOf(hooks.stoppedAt) : lineOfCaller(lineOfCaller)),
  };

  delete global.InternalError;
  forbid(global, "Date", "use node.now for the simulated time");
  forbid(global.Date, "now", "use node.now for the simulated time");
  forbid(global, "setTimeout setInterval", "use node.setTimer(name, ms)");
  forbid(global, "clearTimeout clearInterval", "use node.cancelTimer(name)");
  forbid(Math, "random", "use node.setTimer(name, least, most) for a random delay");
  const inexact = "acos acosh asin asinh atan atan2 atanh cbrt cos cosh exp expm1 hypot log log10 log1p log2 sin sinh tan tanh";
  forbid(Math, inexact, "its results differ between machines");
  Math.pow = pow;
  checkDepth(global.Iterator.from([]).drop(0));
  checkDepth(global.Iterator.from({ next() {} }));
  meter(Array.prototype, "concat copyWithin fill flat flatMap join reverse slice sort splice toLocaleString toReversed toSorted toSpliced with", 4);
  meter(Array.prototype, "includes indexOf lastIndexOf shift unshift", 1);
  // Every event calls these two several times, so they do without lists of arguments.
  const { parse, stringify } = JSON;
  global.JSON.parse = (/** @type {string} */ text, /** @type {any} */ reviver) => {
    if (typeof text === "string") charge(4 * text.length);
    return parse(text, reviver);
  };
  global.JSON.stringify = (/** @type {unknown} */ value, /** @type {any} */ replacer, /** @type {any} */ space) => {
    if (work > WORK_MAX) charge(0);
    const text = stringify(value, replacer, space);
    if (text) work += 4 * text.length;
    return text;
  };
  return hooks;
};
