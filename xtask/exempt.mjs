// The JavaScript files that ESLint and the type checker leave alone.

import { existsSync, readFileSync } from "node:fs";

/** Paths from the root of the repository, with slashes. */
export const EXEMPT = readFileSync(new URL("exempt.txt", import.meta.url), "utf8")
  .split("\n")
  .filter((line) => line && !line.startsWith("#"));

// A new file of the same name would go unchecked.
const gone = EXEMPT.filter((file) => !existsSync(new URL(`../${file}`, import.meta.url)));
if (gone.length > 0) throw new Error(`xtask/exempt.txt lists files that are gone. Remove these lines:\n${gone.join("\n")}`);
