// The page as `quorate serve FILE` shows it.

import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { copyFileSync, renameSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";
import { expect, test } from "../../support/page.mjs";
import { DIST } from "../../support/server.mjs";
import { alert, node, timeOf, traceOf } from "../../support/steps.mjs";

const ROOT = fileURLToPath(new URL("../../../../", import.meta.url));
/** The command that the step `book` uses. */
const PROGRAM = resolve(ROOT, process.env.QUORATE ?? join(process.env.CARGO_TARGET_DIR ?? "target", "debug/quorate"));

const named = (name) => JSON.stringify({ version: 1, protocol: "raft", nodes: 3, names: [name], seed: name.length });

test("the page follows its file, through a mistake, to a recording", { tag: "@full" }, async ({ page }) => {
  const file = test.info().outputPath("my.json");
  writeFileSync(file, named("first"));
  const server = spawn(PROGRAM, ["serve", file, "--port", "0"], { env: { ...process.env, QUORATE_PAGE: DIST } });
  try {
    const [address] = await once(createInterface(server.stdout), "line");
    await page.goto(address);
    await expect(node(page, "first")).toBeVisible();
    expect(await traceOf(page)).toBe(execFileSync(PROGRAM, ["run", file, "--digest"], { encoding: "utf8" }).trim());

    writeFileSync(file, named("second").replace("raft", "rafft"));
    await expect(alert(page)).toContainText("rafft");
    await expect(node(page, "first")).toBeVisible();
    writeFileSync(file, named("first"));
    await expect(alert(page)).toBeEmpty();

    // As an editor that writes another file and renames it, here with a byte order mark.
    writeFileSync(`${file}~`, `\ufeff${named("second")}`, "utf16le");
    renameSync(`${file}~`, file);
    await expect(node(page, "second")).toBeVisible();

    // A link to the same server stays open through a reload, and the next change keeps its moment and its mode.
    await page.evaluate(() => void (location.hash = "scenario=raft/leader-crash&t=900&open=workbench"));
    await expect(node(page, "S5")).toBeVisible();
    await Promise.all([page.waitForResponse(/\/link$/), page.reload()]);
    await page.waitForResponse(/\/file$/);
    await expect(node(page, "S5")).toBeVisible();
    writeFileSync(file, named("third"));
    await expect(node(page, "third")).toBeVisible();
    expect(await timeOf(page)).toBe(900);

    copyFileSync(join(ROOT, "examples/etcd/leader-killed.jsonl"), file);
    await expect(page.locator("header").first()).toContainText("The leader is killed");
    await expect(page.getByRole("region", { name: "Setup" })).toContainText("etcd");
    await page.close();
  } finally {
    server.kill();
  }
});
