// Finds what a step has changed in `node.disk` and in the shown log, without writing the entries of their arrays again.
//
// An entry that has been written is frozen, so it is unchanged as long as it is the same object. A script never learns
// of that: see `freeze` in sandbox/prelude.js. What cannot be frozen is written whole.

/**
 * @typedef {object} ArrayCache An array as it was last written.
 * @property {unknown[]} entries Its first entries, all frozen, followed by `END`.
 * @property {number[]} ends For each count of them, the length of their JSON with the commas between.
 * @property {boolean} isChanged Whether the last update has dropped or added an entry.
 * @property {number} kept How many entries that update has left alone.
 * @property {string} added The JSON of the entries after those, with commas between.
 * @property {number} credit One for each update, less one for each dropped entry. Below 0, the cache is given up.
 */
/**
 * @typedef {object} Field A field of the disk.
 * @property {string} name
 * @property {string} label The JSON of its name, and a colon.
 * @property {unknown} primitive Its value if that is immutable, and otherwise `END`.
 * @property {string | undefined} json Its value, unless the cache stands for it or JSON leaves it out.
 * @property {ArrayCache | undefined} cache
 * @property {number} at Where its value begins in the JSON of the disk.
 */
/**
 * @typedef {object} Serialised
 * @property {string} [whole] The JSON of the disk.
 * @property {string} [patch] Or else, if it may have changed, its pieces: texts, and ranges of the JSON before.
 * @property {unknown} [uncached] The parts of the disk that may hold more than plain data.
 * @property {ArrayCache} [log] The cache of the log, if it has all entries.
 */

/** @param {(value: object) => boolean} freeze */
(freeze) => {
  "use strict";
  const { stringify } = JSON;
  const { isArray, prototype: ARRAY } = Array;
  const { getPrototypeOf, keys, prototype: OBJECT } = Object;
  const getterOf = Function.prototype.call.bind(/** @type {any} */ (OBJECT).__lookupGetter__);

  /** Up to this many characters, it is quicker to write the whole disk. */
  const SMALL_MAX = 128;
  /** A longer log that is not on the disk may be too large, which `step.rs` only sees if it gets all of it. */
  const LOG_MAX = (256 << 10) / 3 - 2;
  // The work here counts among the steps of the script, so it is bounded for each event.
  const FIELDS_MAX = 32;
  const COMPARED_MAX = 16_000;
  const FROZEN_MAX = 500;
  const DEPTH_MAX = 16;
  /** Differs from every value of the script. */
  const END = {};

  /** @type {() => ArrayCache} */
  const emptyCache = () => ({ entries: [END], ends: [0], isChanged: false, kept: 0, added: "", credit: 64 });
  /** @type {Record<string, ArrayCache>} */
  const caches = Object.create(null);
  const logCache = emptyCache();
  /** @type {Field[] | undefined} The disk after the last step, unless it was written whole. */
  let fields;
  /** The characters in its JSON. */
  let size = 0;
  let compared = 0;
  let frozen = 0;

  /** Freezes a value with all its parts, if nothing else can change its JSON. @type {(value: any, depth: number) => boolean} */
  const freezeDeeply = (value, depth) => {
    frozen++;
    if (typeof value !== "object" || value === null) return typeof value !== "function" && typeof value !== "bigint";
    const prototype = isArray(value) ? ARRAY : OBJECT;
    if (depth > DEPTH_MAX || getPrototypeOf(value) !== prototype || "toJSON" in value) return false;
    const names = keys(value);
    if (prototype === ARRAY && names.length !== value.length) return false;
    for (let index = 0; index < names.length; index++) {
      if (frozen > 2 * FROZEN_MAX || getterOf(value, names[index]) || !freezeDeeply(value[names[index]], depth + 1)) return false;
    }
    return freeze(value);
  };

  /**
   * This loop visits the whole log in every step. `END` saves it a bounds check, and QuickJS increments a `var` faster than a `let`.
   * @type {(array: unknown[], entries: unknown[]) => number}
   */
  const sharedLength = (array, entries) => {
    var index = -1;
    do index++;
    while (array[index] === entries[index]);
    return index < array.length ? index : array.length;
  };

  /** Brings a cache up to date, and returns whether it has the whole array. @type {(cache: ArrayCache, array: unknown[]) => boolean} */
  const update = (cache, array) => {
    const length = array.length;
    if (cache.credit < 0 || (compared += length) > COMPARED_MAX) return false;
    const kept = sharedLength(array, cache.entries);
    const dropped = cache.entries.length - 1 - kept;
    cache.credit += 1 - dropped;
    cache.isChanged = kept !== length || dropped > 0;
    cache.kept = kept;
    cache.added = "";
    return !cache.isChanged || replaceTail(cache, array);
  };

  /** Caches the entries after the kept ones, and returns whether it got to the end. @type {(cache: ArrayCache, array: unknown[]) => boolean} */
  const replaceTail = (cache, array) => {
    const { entries, ends, kept } = cache;
    const { length } = array;
    entries.length = kept + 1;
    entries[kept] = END;
    for (let index = kept; index < length; index++) {
      if (frozen > FROZEN_MAX) return false;
      const entry = array[index];
      if (!freezeDeeply(entry, 0)) {
        cache.credit = -1;
        return false;
      }
      const json = stringify(entry) ?? "null";
      entries[index] = entry;
      entries[index + 1] = END;
      ends[index + 1] = ends[index] + json.length + (index ? 1 : 0);
      cache.added += index > kept ? `,${json}` : json;
    }
    return true;
  };

  /** Places the fields in the JSON of the disk, and returns its pieces. @type {(now: Field[]) => string} */
  const patchOf = (now) => {
    let pieces = "";
    let text = "{";
    size = 0;
    for (let index = 0; index < now.length; index++) {
      const { label, json, cache, at } = now[index];
      if (json === undefined && !cache) continue;
      text += text === "{" ? label : `,${label}`;
      now[index].at = size + text.length;
      if (json === undefined && cache) {
        const length = 1 + cache.ends[cache.kept];
        pieces += `${stringify(text)},[${at},${at + length}],`;
        size += text.length + length;
        text = `${cache.kept && cache.added ? "," : ""}${cache.added}]`;
      } else {
        text += json;
      }
    }
    size += text.length + 1;
    return `[${pieces}${stringify(`${text}}`)}]`;
  };

  /** `undefined` if the disk is no plain object with a few fields. @type {(disk: any, log: unknown) => Serialised | undefined} */
  const byFields = (disk, log) => {
    if (!disk || getPrototypeOf(disk) !== OBJECT || isArray(disk) || "toJSON" in disk) return;
    const names = keys(disk);
    const count = names.length;
    if (count > FIELDS_MAX) return;
    let isChanged = count !== fields?.length;
    /** @type {unknown[] | undefined} */
    let uncached;
    let cacheOfLog;
    fields ??= [];
    for (let index = 0; index < count; index++) {
      const name = names[index];
      const value = disk[name];
      let field = fields[index];
      if (field?.name !== name) {
        field = fields[index] = { name, label: `${stringify(name)}:`, primitive: END, json: undefined, cache: undefined, at: 0 };
        isChanged = true;
      }
      if (value === field.primitive) continue;
      if (value?.toJSON !== undefined) return;
      let json, cache;
      field.primitive = END;
      if (isArray(value) && update((caches[name] ??= emptyCache()), value)) {
        cache = caches[name];
        if (value === log) cacheOfLog = cache;
        if (cache !== field.cache) json = stringify(value);
      } else {
        json = stringify(value);
        if (value === Object(value)) (uncached ??= [])[index] = value;
        else field.primitive = value;
      }
      isChanged ||= cache !== field.cache || (cache ? cache.isChanged : json !== field.json);
      field.json = json;
      field.cache = cache;
    }
    if (!isChanged) return { log: cacheOfLog };
    fields.length = count;
    return { patch: patchOf(fields), uncached, log: cacheOfLog };
  };

  /** @type {(disk: unknown) => Serialised} */
  const asWhole = (disk) => {
    const whole = stringify(disk) ?? "null";
    fields = undefined;
    size = whole.length;
    return { whole, uncached: disk };
  };

  return /** @type {(disk: any, log: unknown) => Serialised} */ (disk, log) => {
    compared = frozen = 0;
    if ("toJSON" in ARRAY || "toJSON" in OBJECT) return asWhole(disk);
    const result = (size > SMALL_MAX && byFields(disk, log)) || asWhole(disk);
    const isApart = !result.log && isArray(log) && log !== disk?.log && !("toJSON" in log);
    if (isApart && update(logCache, log) && logCache.ends[log.length] < LOG_MAX) result.log = logCache;
    return result;
  };
}
