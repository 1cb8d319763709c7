// What a release has left in the browser's storage, and in its address, is found again.

import { readFileSync } from "node:fs";
import { inflateRawSync } from "node:zlib";
import { editor, panel } from "../../support/code.mjs";
import { expect, test } from "../../support/page.mjs";
import { kept, linkTo, traceOf } from "../../support/steps.mjs";

const frozen = (name) => readFileSync(new URL(`../../../released/${name}`, import.meta.url), "utf8");
const documentIn = (link) => JSON.parse(inflateRawSync(Buffer.from(link.match(/#s=1\.([\w-]+)/)[1], "base64url")));
const fieldsOf = (link) => Object.fromEntries(new URLSearchParams(link.split("#")[1]));
const leaveGoal = (page) => page.getByRole("button", { name: "Leave this goal" });
const stored = (page, key) => page.evaluate((key) => localStorage.getItem(key), key);

/** Opens the page in a browser that has stored these items. */
async function revisit(page, items, address = "./") {
  await page.addInitScript((items) => {
    // Firefox also runs this in the blank page, which has no storage.
    if (location.host) Object.entries(items).forEach(([key, value]) => localStorage.setItem(key, value));
  }, items);
  await page.goto(address);
  await traceOf(page);
  // The address is written when what was stored is open.
  await expect(page).toHaveURL(/#/);
}

for (const release of ["788d53ce", "3aeb9aff"]) {
  test(`the scenario, the moment, the language and the colours of ${release} come back`, { tag: release === "3aeb9aff" ? "@smoke" : [] }, async ({ page }) => {
    const items = JSON.parse(frozen(`${release}/storage.json`));
    const session = items["quorate.session"];
    await revisit(page, items);
    await expect(page.locator("html")).toHaveAttribute("lang", "zh-Hans");
    await expect(page.locator("html")).toHaveAttribute("data-theme", "dark");
    expect(documentIn(page.url())).toMatchObject(documentIn(session));
    expect(await kept(page)).toMatchObject(documentIn(session));
    expect(fieldsOf(page.url()).t).toBe(fieldsOf(session).t);
  });
}

test("the mode, the goal that was tried, the goals reached, the original and the pace come back", async ({ page }) => {
  const items = JSON.parse(frozen("3aeb9aff/storage.json"));
  await revisit(page, { ...items, "quorate.lang": "en" });
  await expect(page.locator("html")).toHaveAttribute("data-open", items["quorate.open"]);
  await expect(leaveGoal(page)).toBeVisible();
  const { goal, of } = fieldsOf(items["quorate.session"]);
  expect(fieldsOf(page.url())).toMatchObject({ goal, of });
  expect(await stored(page, "quorate.original")).toBe(items["quorate.original"]);

  await page.getByRole("button", { name: "Scenarios", exact: true }).click();
  await expect(page.getByRole("dialog").getByText(/\b2 of \d+ goals/).first()).toBeVisible();
  await page.keyboard.press("Escape");
  await expect(page.getByRole("dialog")).toHaveCount(0);

  await page.keyboard.press("1");
  await expect(page.locator("html")).toHaveAttribute("data-open", "watch");
  await page.keyboard.press("+");
  await expect.poll(async () => Number(await stored(page, "quorate.pace"))).toBeCloseTo(0.8 * items["quorate.pace"]);
});

test("an address keeps its mode, and the goal that is tried or recorded", async ({ visitor }) => {
  const links = frozen("3aeb9aff/links.jsonl").trim().split("\n").map((line) => JSON.parse(line).link);
  const withState = links.filter((link) => /&(goal|record)=/.test(link));
  expect(withState.length).toBeGreaterThan(0);
  for (const link of withState) {
    const page = await visitor();
    await page.goto(`./${link}`);
    await traceOf(page);
    const { open = "watch", goal, record } = fieldsOf(link);
    await expect(page.locator("html")).toHaveAttribute("data-open", open);
    if (goal) await expect(leaveGoal(page)).toBeVisible();
    if (record) await expect(page.getByRole("region", { name: "Recording a solution" })).toBeVisible();
  }
});

test("a student's work on a handout comes back under their name", async ({ page }) => {
  const items = JSON.parse(frozen("ea51be13/storage.json"));
  await revisit(page, items);
  const dialog = page.getByRole("dialog");
  await expect(dialog.getByRole("textbox", { name: "Your name" })).toHaveValue("");
  await dialog.getByRole("textbox", { name: "Your name" }).fill(items["quorate.student"].toLowerCase());
  await dialog.getByRole("button", { name: "Begin", exact: true }).click();
  await page.locator("header").getByRole("button", { name: "Submit", exact: true }).click();
  await expect(dialog.getByRole("listitem").last().locator("small")).toHaveText("reached");
});

test("a draft from an earlier release continues as homework only for the student who signed last", async ({ page }) => {
  const items = JSON.parse(frozen("ea51be13/storage.json"));
  const link = linkTo(JSON.parse(frozen("b030bc42/documents/own.homework.json")));
  await revisit(page, items, link);
  for (const [name, count] of [["Bo", 0], [items["quorate.student"], 1]]) {
    await page.goto(link);
    await page.getByRole("textbox", { name: "Your name" }).fill(name);
    await page.keyboard.press("Enter");
    await expect(page.getByRole("banner")).toContainText(`${name} · `);
    await expect(editor(page)).toContainText("exercise: register");
    await expect(editor(page).getByText("// By Ann Lee")).toHaveCount(count);
  }
});

test("a shared draft is restored with a note, and without later practice", async ({ page }) => {
  const items = JSON.parse(frozen("ea51be13/storage.json"));
  await revisit(page, { ...items, "quorate.student": "Ann  Lee" }, "./#scenario=script/register");
  await editor(page).press("ControlOrMeta+Home");
  await page.keyboard.insertText("// By Cy\n");
  await expect.poll(() => stored(page, "quorate.draft.register")).toContain("// By Cy");
  await page.goto(linkTo(JSON.parse(frozen("b030bc42/documents/own.homework.json"))));
  await page.getByRole("textbox", { name: "Your name" }).fill("Ann Lee");
  await page.keyboard.press("Enter");
  await expect(panel(page)).toContainText("restored from a draft shared by all users");
  await expect(editor(page)).toContainText("// By Ann Lee");
  await expect(editor(page)).not.toContainText("// By Cy");
});

test("each student's homework comes back under their name, and the next student gets the teacher's code", async ({ page }) => {
  await revisit(page, JSON.parse(frozen("01fed926/storage.json")));
  for (const name of ["Ann Lee", "Bo"]) {
    await expect(editor(page)).toContainText("// A hint from the teacher");
    await expect(editor(page)).not.toContainText("// By ");
    await page.getByRole("textbox", { name: "Your name" }).fill(name.toLowerCase());
    await page.keyboard.press("Enter");
    await expect(page.getByRole("banner")).toContainText(`${name} · `);
    await expect(editor(page).getByText(/^\/\/ By /)).toHaveText([`// By ${name}`]);
    await page.locator("header").getByRole("button", { name: "Submit", exact: true }).click();
    await page.getByRole("button", { name: "Not you?" }).click();
  }
});

test("a student's code and passed exercises come back", async ({ page }) => {
  const items = JSON.parse(frozen("ea51be13/storage.json"));
  await revisit(page, items, "./#scenario=script/election");
  const exercises = panel(page).getByRole("combobox", { name: "Exercise" });
  await expect(exercises.getByRole("option", { name: /✓/ })).toHaveText([/^1\. /]);
  for (const [option, name] of [[{ index: 0 }, "register"], [{ label: "Write your own protocol" }, "own"]]) {
    await exercises.selectOption(option);
    await expect(editor(page)).toContainText(items[`quorate.draft.${name}`].split("\n")[0]);
  }
});

test("a student's earlier code, and the code that passed, come back beside the draft", async ({ page }) => {
  const items = JSON.parse(frozen("b030bc42/storage.json"));
  const [{ code: replaced }] = JSON.parse(items["quorate.earlier.register"]);
  await revisit(page, items, "./#scenario=script/election");
  const exercises = panel(page).getByRole("combobox", { name: "Exercise" });
  await exercises.selectOption({ index: 0 });
  await expect(editor(page)).toContainText(items["quorate.draft.register"].split("\n")[0]);
  for (const [index, code, marks] of [[1, replaced, 0], [2, items["quorate.passed.register"], 1]]) {
    await panel(page).getByRole("combobox", { name: "Your earlier code" }).selectOption({ index });
    await expect(editor(page)).toContainText(code.split("\n")[0]);
    await expect(exercises.getByRole("option", { name: /✓/ })).toHaveCount(marks);
  }
});

test("an answer to a goal that its lesson has since lost opens with that goal, also after a reload", async ({ page }) => {
  const lessons = frozen("3aeb9aff/lessons.jsonl").trim().split("\n").map((line) => JSON.parse(line));
  const { id, story, version, protocol, weights, settings, seed, duration, clients } = lessons.find(({ id }) => id === "average/five-numbers");
  const beat = story.findIndex(({ solution }) => solution?.flaws);
  const answer = { version, protocol, weights, settings, seed, duration, clients, ...story[beat].solution };
  await page.goto(`./#json=${encodeURIComponent(JSON.stringify(answer))}&open=workbench&goal=${beat}&of=${id}`);
  await expect(page.locator(".goal.reached")).toBeVisible();
  await page.reload();
  await expect(page.locator(".goal.reached")).toBeVisible();
});

test("a reader's last answer to a question is recalled", async ({ page }) => {
  const link = linkTo(JSON.parse(frozen("65f35789/documents/own.question.json")));
  await revisit(page, JSON.parse(frozen("65f35789/storage.json")), `${link}&open=watch`);
  await page.getByRole("button", { name: /^Play · / }).press("PageDown");
  await expect(page.getByText("Last time, you answered “Yes”.")).toBeVisible();
});

test("a sandbox comes back with its change of weights, its write and its crash", async ({ page }) => {
  const items = JSON.parse(frozen("93f41aef/sandbox.json"));
  await revisit(page, items);
  expect(documentIn(page.url())).toMatchObject(documentIn(items["quorate.session"]));
  expect(fieldsOf(page.url()).live).toBe("1");
});

test("a student's answer comes back on a handout that names three of its five nodes", async ({ page }) => {
  const { handout } = frozen("93f41aef/keys.jsonl").trim().split("\n").map((line) => JSON.parse(line)).find(({ lesson }) => lesson === "own.three-names.json");
  await revisit(page, JSON.parse(frozen("93f41aef/storage.json")), `./${handout}`);
  const dialog = page.getByRole("dialog");
  await dialog.getByRole("textbox", { name: "Your name" }).fill("Ann Lee");
  await dialog.getByRole("button", { name: "Begin", exact: true }).click();
  await page.locator("header").getByRole("button", { name: "Submit", exact: true }).click();
  await expect(dialog.getByRole("listitem").last().locator("small")).toHaveText("answered");
});
