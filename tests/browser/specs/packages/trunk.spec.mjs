// The page as plain `trunk serve` builds it, with its wasm in one file.

import { spawn } from "node:child_process";
import { once } from "node:events";
import { createServer } from "node:net";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";
import { GALLERY } from "../../support/digests.mjs";
import { expect, test } from "../../support/page.mjs";
import { alert, open } from "../../support/steps.mjs";

const ROOT = fileURLToPath(new URL("../../../../", import.meta.url));

/** Returns a port that is not in use. With `--port 0`, Trunk would not report which port it got. */
async function freePort() {
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address();
  await once(server.close(), "close");
  return String(port);
}

/** Returns the address that Trunk prints after its first build, or nothing if the build fails. */
async function addressOf(trunk) {
  for await (const line of createInterface(trunk.stdout)) {
    if (line.includes("ERROR")) return undefined;
    const address = line.match(/http:\/\/127\.0\.0\.1:\d+\//)?.[0];
    if (address) return address;
  }
}

test("`trunk serve` opens on a running cluster, and gives the native traces", { tag: ["@full", "@trunk"] }, async ({ page }) => {
  test.slow();
  // The other tests need what is in dist/, and the usual port may be taken.
  const options = ["--dist", test.info().outputPath("dist"), "--port", await freePort(), "--skip-version-check"];
  const trunk = spawn(process.env.TRUNK ?? "trunk", ["serve", ...options], { cwd: ROOT });
  const closed = once(trunk, "close");
  let output = "";
  for (const stream of [trunk.stdout, trunk.stderr]) stream.on("data", (text) => (output += text));
  try {
    const address = await addressOf(trunk);
    expect(address, output).toBeDefined();
    await page.goto(address);
    await expect(page.getByRole("button", { name: "Learn in 8 levels", exact: true })).toBeVisible();
    for (const { name, digest } of [GALLERY[0], GALLERY.at(-1)]) {
      expect(await open(page, `${address}#scenario=${name}`), name).toBe(digest);
    }
    await expect(alert(page)).toBeEmpty();
    await page.close();
  } finally {
    trunk.kill();
    await closed;
  }
});
