// The realms of scripted nodes on the web: what `quorate::script::sandbox::Interpreter` binds.
//
// Each realm runs in a wasm instance of its own, so a crash takes no other down. A browser has address space for
// about a hundred instances only: the realms that were not called for longest are parked as images of their memory.

import { Machine } from "./machine.js";

/** @typedef {import("./machine.js").Image} Image */

const RUNNING_MAX = 16;
/** Two, for two labs side by side. */
const BOOTED_MAX = 2;

/** @type {Promise<Interpreter> | undefined} */
let loading;

/** Fetches QuickJS, once. After a failure the next call tries again. @param {(url: URL) => Promise<Response>} read */
export function loadInterpreter(read = fetch) {
  loading ??= read(new URL("./quickjs.wasm", import.meta.url))
    .then(async (response) => new Interpreter(await WebAssembly.compile(await response.arrayBuffer())))
    .catch((cause) => {
      loading = undefined;
      throw new Error("The JavaScript interpreter could not be fetched.", { cause });
    });
  return loading;
}

/** A halt is thrown as the string `CAUSE LINE [MESSAGE]`. */
export class Interpreter {
  #module;
  /** @type {number[]} */
  #limits = [];
  /** @type {Map<number, Machine>} The one that was called last comes last. */
  #running = new Map();
  /** @type {Map<number, Image>} */
  #parked = new Map();
  /** @type {Machine[]} */
  #spare = [];
  /** @type {{ driver: string, source: string, image: Image }[]} Copying an image is much quicker than compiling again. */
  #booted = [];
  #opened = 0;

  /** @param {WebAssembly.Module} module QuickJS. */
  constructor(module) {
    this.#module = module;
  }

  /** @param {string} prelude @param {string} driver @param {string} source @param {Iterable<number>} limits */
  open(prelude, driver, source, limits) {
    this.#limits = [...limits];
    let booted = this.#booted.find((known) => known.source === source && known.driver === driver);
    if (!booted) {
      const machine = new Machine(this.#module, this.#limits);
      machine.boot(prelude, driver, source);
      booted = { driver, source, image: machine.save() };
      this.#booted = [booted, ...this.#booted].slice(0, BOOTED_MAX);
    }
    this.#parked.set(++this.#opened, booted.image);
    return this.#opened;
  }

  /** @param {number} realm @param {string} input */
  call(realm, input) {
    const machine = this.#running.get(realm) ?? this.#resume(realm);
    this.#running.delete(realm);
    const output = machine.call(input);
    this.#running.set(realm, machine);
    return output;
  }

  /** @param {number} realm */
  bytes(realm) {
    return this.#running.get(realm)?.bytes ?? this.#parked.get(realm)?.heap.length ?? 0;
  }

  /** @param {number} realm */
  polls(realm) {
    return this.#running.get(realm)?.polls ?? 0;
  }

  /** @param {number} realm */
  close(realm) {
    const machine = this.#running.get(realm);
    if (machine) this.#spare.push(machine);
    this.#running.delete(realm);
    this.#parked.delete(realm);
  }

  /** @param {number} realm */
  #resume(realm) {
    const image = this.#parked.get(realm);
    if (!image) throw new Error("The realm is closed.");
    if (this.#running.size >= RUNNING_MAX) this.#parkOldest();
    const spare = this.#spare.pop();
    const machine = spare && spare.bytes <= image.heap.length ? spare : new Machine(this.#module, this.#limits);
    machine.restore(image);
    this.#parked.delete(realm);
    return machine;
  }

  #parkOldest() {
    const [[realm, machine]] = this.#running;
    const image = machine.save();
    this.close(realm);
    this.#parked.set(realm, image);
  }
}
