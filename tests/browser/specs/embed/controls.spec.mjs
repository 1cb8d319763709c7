// The switch and the choices of a figure, with the writer's captions.

import { frameOf, test } from "../../support/article.mjs";
import { expect } from "../../support/page.mjs";

const CLUSTER = {
  version: 1,
  protocol: "raft",
  nodes: 3,
  leader: "S1",
  duration: 1200,
  clients: [],
  sites: { East: ["S1", "S2"], West: ["S3"] },
  faults: [{ crash: "East", from: 300 }],
};

async function open({ page, article }, vary, captions) {
  await article(`<quorate-run vary="${vary}"><script type="application/json">${JSON.stringify({ ...CLUSTER, captions })}</script></quorate-run>`);
  const frame = frameOf(page);
  await expect(frame.locator("main.figure")).toHaveAttribute("aria-busy", "false");
  return { frame, sentence: frame.locator(".figure-sentence") };
}

test("two values make a switch, and a caption stays text", async ({ page, article }) => {
  const { frame, sentence } = await open({ page, article }, "faults[0]=off,on", [{ values: "on", label: "dark", say: "<b>East</b> is gone." }]);
  const control = frame.getByRole("switch", { name: "Crash of East" });
  await expect(control).toBeChecked();
  await expect(control).toHaveAccessibleDescription("off: available; on: dark");
  await expect(sentence).toHaveText("<b>East</b> is gone.");
  await control.press("Space");
  await expect(control).not.toBeChecked();
  await expect(sentence).toContainText("available");
  await frame.getByText("on", { exact: true }).click();
  await expect(control).toBeChecked();
});

test("names make a row of choices", { tag: "@smoke" }, async ({ page, article }) => {
  const { frame, sentence } = await open({ page, article }, "faults[0].crash=none,West,East");
  const choices = frame.getByRole("group", { name: "What crashes" });
  await expect(choices.getByRole("button", { pressed: true })).toHaveText("East");
  await choices.getByRole("button", { name: "West" }).click();
  await expect(sentence).toHaveText("East stays available.");
  await expect(frame.locator(".range title")).toHaveText(["available", "writes stop"]);
});

test("a bar with one outcome is omitted, and the sentence can be hidden", async ({ page, article }) => {
  const { frame, sentence } = await open({ page, article }, "faults[0].from=300..310", [{ say: "" }]);
  await expect(frame.getByRole("slider")).toBeVisible();
  await expect(frame.locator(".range")).toHaveCount(0);
  await expect(sentence).toBeHidden();
});
