// Makes every loop of a wasm end: each round takes one from the exported global `fuel`, and traps when none is left.
//
// QuickJS counts the steps of a script, but not the time inside one built-in, and nothing else can interrupt a page's
// own thread. This knows the instructions of WebAssembly 2.0 without vectors, and expects no imported global.

const SECTION = { global: 6, export: 7, code: 10 };
const OP = { unreachable: 0x00, loop: 0x03, if: 0x04, end: 0x0b, brTable: 0x0e, get: 0x23, set: 0x24, const: 0x41, f32: 0x43, f64: 0x44, eqz: 0x45, sub: 0x6b, bulk: 0xfc };
const [I32, MUTABLE, NO_RESULT, GLOBAL_EXPORT] = [0x7f, 1, 0x40, 3];
/** Ranges of opcodes, and how many numbers follow them. */
const OPERANDS = [
  [0x00, 0x01, 0], [0x02, 0x04, 1], [0x05, 0x05, 0], [0x0b, 0x0b, 0], [0x0c, 0x0d, 1], [0x0f, 0x0f, 0], [0x10, 0x10, 1],
  [0x11, 0x11, 2], [0x1a, 0x1b, 0], [0x20, 0x26, 1], [0x28, 0x3e, 2], [0x3f, 0x42, 1], [0x45, 0xc4, 0],
];
/** The same for the instructions behind the prefix `bulk`. */
const BULK_OPERANDS = [0, 0, 0, 0, 0, 0, 0, 0, 2, 1, 2, 1, 2, 1, 2, 1, 1, 1];

/** A number in LEB128. @param {number} number @returns {number[]} */
const leb = (number) => (number < 0x80 ? [number] : [(number & 0x7f) | 0x80, ...leb(number >>> 7)]);
const join = (/** @type {(Uint8Array | number[])[]} */ ...parts) => Buffer.concat(parts.map((part) => Uint8Array.from(part)));
const sized = (/** @type {Uint8Array} */ bytes) => join(leb(bytes.length), bytes);

class Reader {
  at = 0;

  /** @param {Uint8Array} bytes */
  constructor(bytes) {
    this.bytes = bytes;
  }

  number() {
    for (let number = 0, scale = 1; ; scale *= 0x80) {
      const byte = this.bytes[this.at++];
      number += (byte & 0x7f) * scale;
      if (!(byte & 0x80)) return number;
    }
  }

  /** @param {number} count */
  skipNumbers(count) {
    while (count--) this.number();
  }

  /** @param {number} length All that is left by default. */
  take(length = this.bytes.length - this.at) {
    return this.bytes.subarray(this.at, (this.at += length));
  }

  /** Reads an instruction, and returns its opcode. */
  instruction() {
    const op = this.bytes[this.at++];
    const range = OPERANDS.find(([first, last]) => first <= op && op <= last);
    if (range) this.skipNumbers(range[2]);
    else if (op === OP.brTable) this.skipNumbers(this.number() + 1);
    else if (op === OP.bulk) this.skipNumbers(BULK_OPERANDS[this.number()]);
    else if (op === OP.f32 || op === OP.f64) this.take(op === OP.f32 ? 4 : 8);
    else throw new Error(`xtask/fuel.mjs does not know the instruction 0x${op.toString(16)}.`);
    return op;
  }
}

/** @param {Uint8Array} body A function. @param {number[]} fuel The index of the global. */
function burnInLoops(body, fuel) {
  const burn = [OP.get, fuel, OP.eqz, OP.if, NO_RESULT, OP.unreachable, OP.end, OP.get, fuel, OP.const, 1, OP.sub, OP.set, fuel].flat();
  const reader = new Reader(body);
  const parts = [];
  let copied = 0;
  const groupsOfLocals = reader.number();
  reader.skipNumbers(2 * groupsOfLocals);
  while (reader.at < body.length) {
    if (reader.instruction() === OP.loop) parts.push(body.subarray(copied, (copied = reader.at)), burn);
  }
  return join(...parts, body.subarray(copied));
}

/** @param {Uint8Array} wasm */
export function addFuel(wasm) {
  const reader = new Reader(wasm);
  const parts = [reader.take(8)];
  let fuel = leb(0);
  while (reader.at < wasm.length) {
    const id = reader.number();
    let content = reader.take(reader.number());
    const section = new Reader(content);
    const count = section.number();
    if (id === SECTION.global) {
      fuel = leb(count);
      content = join(leb(count + 1), section.take(), [I32, MUTABLE, OP.const, 0, OP.end]);
    } else if (id === SECTION.export) {
      content = join(leb(count + 1), section.take(), sized(Buffer.from("fuel")), [GLOBAL_EXPORT], fuel);
    } else if (id === SECTION.code) {
      content = join(leb(count), ...Array.from({ length: count }, () => sized(burnInLoops(section.take(section.number()), fuel))));
    }
    parts.push(join([id], sized(content)));
  }
  return join(...parts);
}
