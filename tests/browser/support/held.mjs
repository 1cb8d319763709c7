// The memory that a page holds, as the page and its debugger see it.

/** Has the page remember the memories of its wasm; to ask the browser for them makes it crash now and then. */
export function rememberMemories() {
  const kept = [];
  for (const name of ["instantiate", "instantiateStreaming"]) {
    const instantiate = WebAssembly[name];
    WebAssembly[name] = async (...given) => {
      const made = await instantiate.apply(WebAssembly, given);
      const { memory } = (made.instance ?? made).exports;
      if (memory) kept.push(new WeakRef(memory));
      return made;
    };
  }
  globalThis.wasmBytes = () => kept.reduce((sum, memory) => sum + (memory.deref()?.buffer.byteLength ?? 0), 0);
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
