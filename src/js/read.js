/** Fetches a file of this package. */
export let read = (url) => fetch(url);

/** Has them fetched in another way. */
export function readBy(other) {
  read = other;
}

/** Fetches the interpreter of scripted nodes. */
export async function readInterpreter() {
  return (await import("./core/interpreter.js")).loadInterpreter(read);
}
