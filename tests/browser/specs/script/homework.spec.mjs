// Several students do a programming exercise in the same browser.

import { check } from "../../support/axe.mjs";
import { button, editor, panel, saved } from "../../support/code.mjs";
import { expect, test } from "../../support/page.mjs";
import { addressWith, gallery, linkTo, open } from "../../support/steps.mjs";

/** @typedef {import("@playwright/test").Page} Page */

/** A handout for the tests that are not about handing out, which saves loading the teacher's page. */
const HANDOUT = `./${linkTo({
  version: 1,
  protocol: "script",
  nodes: 1,
  script: ["// exercise: register", "export function request() {}", ""],
  handout: { id: "week-1" },
})}`;

/** @param {Page} page */
const nameBox = (page) => page.getByRole("textbox", { name: "Your name" });
/** @param {Page} page */
const submit = (page) => page.locator("header").getByRole("button", { name: "Submit", exact: true }).click();

/** @param {Page} page */
async function handOut(page) {
  await open(page, "./#scenario=script/register");
  await button(page, "Share").click();
  await page.getByRole("button", { name: "Assign to a class" }).click();
  const link = await page.getByRole("textbox", { name: "Link for students" }).inputValue();
  await page.keyboard.press("Escape");
  return link;
}

/**
 * Enters a name on the unsigned handout, which shows nobody's name or code.
 * @param {Page} page
 * @param {string} name
 */
async function begin(page, name) {
  await expect(nameBox(page)).toHaveValue("");
  await expectAuthors(page, []);
  await nameBox(page).fill(name);
  await page.keyboard.press("Enter");
  await expect(page.getByRole("banner")).toContainText(`${name} · `, { ignoreCase: true });
}

/**
 * @param {Page} page
 * @param {string} author
 */
async function edit(page, author) {
  await editor(page).press("ControlOrMeta+Home");
  await page.keyboard.insertText(`// by ${author}\n`);
  await addressWith(page, ({ script }) => String(script).includes(`// by ${author}`));
}

/**
 * Checks whose edits are shown, and that no other code is offered.
 * @param {Page} page
 * @param {string[]} authors
 */
async function expectAuthors(page, authors) {
  await expect(editor(page)).toContainText("exercise: register");
  await expect(editor(page).getByText(/^\/\/ by /)).toHaveText(authors.map((author) => `// by ${author}`));
  await expect(button(page, "Back to my code").or(page.getByLabel("Your earlier code"))).toHaveCount(0);
}

test("each student continues with their own code for each handout", { tag: "@full" }, async ({ page, context, visitor }) => {
  const teacher = await visitor();
  const [first, second] = [await handOut(teacher), await handOut(teacher)];
  for (const name of ["Ann", "Bob"]) {
    await page.goto(first);
    await begin(page, name);
    await expectAuthors(page, []);
    await edit(page, name);
  }
  await page.reload();
  await expectAuthors(page, ["Bob"]);
  const bobs = page.url();
  await page.evaluate(() => history.go(-2));
  await begin(page, "ann");
  await expectAuthors(page, ["Ann"]);

  for (const address of ["./", first, bobs]) {
    const tab = await context.newPage();
    await tab.goto(address);
    await begin(tab, "Ann");
    await expectAuthors(tab, ["Ann"]);
    await tab.close();
  }
  await page.goto(second);
  await begin(page, "Ann");
  const earlier = page.getByRole("combobox", { name: "Your earlier code" });
  await expect(earlier.getByRole("option")).toHaveText(["Your earlier code", "From another assignment link"]);
  await expect(editor(page)).not.toContainText("// by ");
  await earlier.selectOption({ index: 1 });
  await expect(editor(page)).toContainText("// by Ann");

  await open(page);
  await gallery(page, /^1\. /);
  await expectAuthors(page, []);
});

test("the next student inherits no undo history or test result", { tag: "@full" }, async ({ page }) => {
  await page.goto(HANDOUT);
  await begin(page, "Ann");
  await edit(page, "Ann");
  await button(page, "Reset the code").click();
  await button(page, "Test").click();
  await expect(page.locator("#go-on")).toBeFocused();
  await expect(page).toHaveTitle(/^Test failed/);
  await submit(page);
  await page.getByRole("button", { name: "Not you?" }).click();
  await begin(page, "Bob");
  await expect(page.getByRole("group", { name: "Test result" })).toHaveCount(0);
  for (const target of [editor(page), button(page, "Test"), button(page, "Test"), button(page, "Test")]) {
    await target.press("ControlOrMeta+z");
    expect(await saved(page)).not.toContain("by Ann");
  }
  await expect(page.getByRole("banner")).toContainText("Bob · ");
});

test("a submission can be edited without saving or submitting it", { tag: "@full" }, async ({ page, context }) => {
  await page.goto(HANDOUT);
  await begin(page, "Ann");
  await edit(page, "Ann");
  await submit(page);
  const link = await page.getByRole("textbox", { name: "Your code" }).inputValue();
  const before = await page.evaluate(() => ({ ...localStorage }));
  await page.close();

  const teacher = await context.newPage();
  await teacher.goto(link);
  await expect(panel(teacher)).toContainText("This code belongs to Ann. Changes are not saved.");
  await edit(teacher, "the teacher");
  await check(teacher, "a submission");
  expect(await teacher.evaluate(() => ({ ...localStorage }))).toEqual(before);
  await teacher.reload();
  await expect(panel(teacher)).toContainText("This code belongs to Ann.");
  await submit(teacher);
  await nameBox(teacher).fill("Bob");
  await teacher.keyboard.press("Enter");
  await expectAuthors(teacher, []);
});

test("blocked storage is reported for as long as it lasts, and students stay apart", { tag: "@full" }, async ({ page }) => {
  await page.addInitScript(() => {
    for (const name of ["localStorage", "sessionStorage"]) {
      Object.defineProperty(window, name, { get() { throw new DOMException("denied", "SecurityError"); } });
    }
  });
  for (const name of ["Ann", "Bob"]) {
    await page.goto(HANDOUT);
    await begin(page, name);
    await edit(page, name);
    await expect(panel(page)).toContainText("Your code could not be saved");
  }
  await page.evaluate(() => history.go(-2));
  await begin(page, "Bob");
});

test("the next student gets the teacher's starter code", async ({ page }) => {
  const script = "// exercise: register\n// A hint\nexport function start(node) {}\n";
  await page.goto(`./${linkTo({ version: 1, protocol: "script", script, handout: { id: "week-1" } })}`);
  await begin(page, "Ann");
  await edit(page, "Ann");
  await submit(page);
  await page.getByRole("button", { name: "Not you?" }).click();
  await begin(page, "Bob");
  await expect(editor(page)).toContainText("// A hint");
});
