// The memory that a page holds, as the page and its debugger see it.

/** Has the page remember the memories of its wasm; to ask the browser for them makes it crash now and then. */
export function rememberMemories() {
  const kept = [];
  const exportsOf = new WeakMap();
  for (const name of ["instantiate", "instantiateStreaming"]) {
    const instantiate = WebAssembly[name];
    WebAssembly[name] = async (...given) => {
      const made = await instantiate.apply(WebAssembly, given);
      const { exports } = made.instance ?? made;
      if (exports.memory) {
        kept.push(new WeakRef(exports.memory));
        exportsOf.set(exports.memory, exports);
      }
      return made;
    };
  }
  globalThis.wasmBytes = () => kept.reduce((sum, memory) => sum + (memory.deref()?.buffer.byteLength ?? 0), 0);

  /** A memory's size, less the blocks that Rust's allocator hands out before it has to grow. Of others, the size. */
  function inUse({ memory, __wbindgen_malloc: malloc, __wbindgen_free: free }) {
    const [block, size] = [2 ** 16, memory.buffer.byteLength];
    if (!malloc) return size;
    const blocks = [];
    while (memory.buffer.byteLength === size) blocks.push(malloc(block, 1));
    for (const at of blocks) free(at, block, 1);
    return size - (blocks.length - 1) * block;
  }
  globalThis.wasmBytesInUse = () => kept.map((memory) => exportsOf.get(memory.deref())).reduce((sum, exports) => sum + (exports ? inUse(exports) : 0), 0);
}

/** The MB of wasm memory that are not free. A memory never shrinks, so its size tells only of the largest run so far. */
export async function wasmInUse(page) {
  return (await page.evaluate(() => globalThis.wasmBytesInUse())) / 2 ** 20;
}

/** How much the page holds, in MB, once it was cleaned up: objects, and the memory of the wasm. */
export async function held(page, devtools) {
  await devtools.send("Performance.enable");
  await devtools.send("HeapProfiler.collectGarbage");
  const { metrics } = await devtools.send("Performance.getMetrics");
  const metric = (name) => metrics.find((one) => one.name === name).value;
  const wasm = await page.evaluate(() => globalThis.wasmBytes());
  return { heap: metric("JSHeapUsedSize") / 2 ** 20, nodes: metric("Nodes"), wasm: wasm / 2 ** 20 };
}
