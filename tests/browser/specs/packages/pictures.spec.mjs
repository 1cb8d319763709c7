// An image with a fixed theme spells out what others leave to CSS, such as dashes and hatching. Both must look the same.

import { execFileSync } from "node:child_process";
import { join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, test } from "@playwright/test";

const ROOT = fileURLToPath(new URL("../../../../", import.meta.url));
const PROGRAM = resolve(ROOT, process.env.QUORATE ?? join(process.env.CARGO_TARGET_DIR ?? "target", "debug/quorate"));
const PICTURES = ["raft/leader-crash --at 1251 --show both", "raft/cap --at 1200 --show both", "raft/in-both --at 500 --since 300"];

/** The share of the pixels in which two images differ visibly. At half their size, anti-aliasing does not count. */
async function difference(files) {
  const pixels = async (file) => {
    const image = Object.assign(new Image(), { src: `data:image/svg+xml,${encodeURIComponent(file)}` });
    await image.decode();
    const [whole, half] = [1, 2].map((by) => new OffscreenCanvas(image.width / by, image.height / by).getContext("2d"));
    whole.drawImage(image, 0, 0);
    half.drawImage(whole.canvas, 0, 0, half.canvas.width, half.canvas.height);
    return half.getImageData(0, 0, half.canvas.width, half.canvas.height).data;
  };
  const [one, other] = await Promise.all(files.map(pixels));
  return one.filter((value, index) => Math.abs(value - other[index]) > 20).length / one.length;
}

test("a fixed theme draws the same shapes as the style sheet @chromium", async ({ page }) => {
  for (const picture of PICTURES) {
    const render = (theme) => execFileSync(PROGRAM, ["render", ...picture.split(" "), "--theme", theme], { encoding: "utf8" });
    // The two name different fonts.
    const files = ["auto", "light"].map((theme) => render(theme).replace(/<text.*?<\/text>/g, ""));
    expect(await page.evaluate(difference, files), picture).toBeLessThan(0.002);
  }
});
