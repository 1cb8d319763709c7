// The traces that the scenarios of the gallery give natively, and must give everywhere.

import { ok } from "node:assert";
import { readFileSync } from "node:fs";

const table = readFileSync(new URL("../../golden/digests.txt", import.meta.url), "utf8");
const rows = [...table.matchAll(/^(\w\S*\/\S+) lines=(\d+) records=([0-9a-f]{16}) /gm)];
ok(rows.length > 100, "tests/golden/digests.txt lists the gallery");

export const GALLERY = rows.map(([, name, lines, digest]) => ({ name, lines: Number(lines), digest }));
