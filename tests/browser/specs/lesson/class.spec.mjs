// A lesson goes from a teacher to a class, and comes back as a table of grades or as a score in a learning platform.

import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { inflateRawSync } from "node:zlib";
import { unzipSync } from "fflate";
import { check } from "../../support/axe.mjs";
import { expect, test } from "../../support/page.mjs";
import { alert, linkTo, open, persistenceRequests } from "../../support/steps.mjs";

const LESSON = {
  version: 1,
  title: "Votes & <leaders>",
  protocol: "raft",
  duration: 1000,
  story: [
    { say: "Five servers, and nobody leads." },
    { say: "Can S1 and S2 elect a leader?", answers: [{ say: "Yes" }, { say: "No", right: true }], then: "They have two votes of five." },
    { say: "Let nobody lead.", goal: [{ role: "leader", at_most: 0 }], solution: { weights: [0, 0, 0, 1, 1] }, why: "Two votes are too few." },
  ],
};
/** A handout for the tests that are not about handing out, which saves loading the teacher's page. */
const HANDOUT = linkTo({
  ...LESSON,
  story: [...LESSON.story.slice(0, 2), { say: "Let nobody lead.", goal: LESSON.story[2].goal, solution: { weights: null } }],
  handout: { id: "week-1" },
});
const dialog = (page) => page.getByRole("dialog");
const button = (within, name) => within.getByRole("button", { name, exact: true });
const documentOf = (link) => JSON.parse(inflateRawSync(Buffer.from(link.match(/#s=1\.([\w-]+)/)[1], "base64url")));

async function handOut(page, { varies = false } = {}) {
  await open(page, `${linkTo(LESSON)}&open=workbench`);
  await button(page.locator("header"), "Share").click();
  await button(dialog(page), "Assign to a class").click();
  const link = dialog(page).getByRole("textbox", { name: "Link for students" });
  if (varies) await dialog(page).getByRole("switch", { name: /^Personalise for each student/ }).click();
  await expect.poll(async () => documentOf(await link.inputValue()).handout.varies ?? false).toBe(varies);
  return link.inputValue();
}

/** Shortens the time for which the explanation of a correct answer is shown, from the next page load on. */
function readFast(page) {
  // Firefox also runs this in the blank page, which has no storage.
  return page.addInitScript(() => location.host && localStorage.setItem("quorate.pace", "0.25"));
}

async function sign(page, link, name) {
  await page.goto(link);
  await expect(dialog(page).getByRole("textbox", { name: "Your name" })).toBeFocused();
  await page.keyboard.type(name);
  await page.keyboard.press("Enter");
  await expect(dialog(page)).toHaveCount(0);
}

/** Answers the question, and takes the vote from some nodes. */
async function work(page, answer, nodes) {
  await page.getByRole("button", { name: /^Play · / }).press("PageDown");
  await button(page, answer).click();
  if (answer === "Yes") await button(page, "Continue the lesson").click();
  await expect(page.getByRole("heading", { name: "Let nobody lead." })).toBeVisible();
  await expect(button(page, "Show a solution")).toHaveCount(0);
  for (let node = 0; node < nodes; node += 1) await page.getByRole("button", { name: /^Remove a vote from / }).nth(node).click();
}

async function handIn(page, goal) {
  await button(page.locator("header"), "Submit").click();
  await expect(dialog(page).getByRole("listitem").last().locator("small")).toHaveText(goal);
  return dialog(page).getByRole("textbox", { name: "Your answers" }).inputValue();
}

async function drop(page, name, text) {
  const dataTransfer = await page.evaluateHandle(([name, text]) => {
    const data = new DataTransfer();
    data.items.add(new File([text], name));
    return data;
  }, [name, text]);
  await page.dispatchEvent("body", "drop", { dataTransfer });
}

async function saved(page, name) {
  const [download] = await Promise.all([page.waitForEvent("download"), button(dialog(page), name).click()]);
  return readFileSync(await download.path());
}

test("a class's links become a table of grades", { tag: "@full" }, async ({ page, visitor }) => {
  const link = await handOut(page, { varies: true });
  expect(documentOf(link).story[2]).toEqual({ say: "Let nobody lead.", goal: LESSON.story[2].goal, solution: { weights: null } });
  await check(page, "handing out", "dialog");

  const student = await visitor();
  await sign(student, link, "Ann Lee");
  await expect(student.getByRole("banner")).toContainText("Ann Lee · ");
  await work(student, "No", 3);
  await expect(student.getByRole("heading", { name: "Goal reached!" })).toBeVisible();
  const ann = await handIn(student, "reached");
  await check(student, "handing in", "dialog");
  await student.reload();
  expect(await handIn(student, "reached"), "the work outlives a reload").toBe(ann);

  await button(dialog(student), "Not you?").click();
  await dialog(student).getByRole("textbox", { name: "Your name" }).fill("<b>Bob");
  await button(dialog(student), "Begin").click();
  await work(student, "Yes", 1);
  const bob = await handIn(student, "not reached");
  expect(documentOf(bob).names).not.toEqual(documentOf(ann).names);

  // The lesson need not be open.
  await button(dialog(page), "Close").click();
  await open(page, "./#scenario=raft/in-both");
  await drop(page, "form.csv", `Timestamp,Name,Link\n1/2/2026 9:00,"Lee, Ann",${ann}\n1/2/2026 9:01,<b>Bob,${bob}\n1/2/2026 9:02,Cy,${ann}\n`);
  const grades = page.getByRole("dialog", { name: "Grades" });
  await expect(grades.getByRole("status")).toContainText("“Votes & <leaders>”: graded 2 of 3 students.");
  await expect(grades.getByRole("status")).toContainText("These grades are not final.");
  await expect(grades.locator("tbody tr")).toHaveText(["Lee, Ann2✓B ✓", "<b>Bob0✗A ✗", "Cysubmitted as “Ann Lee”???"]);
  await expect(grades).toContainText("Line 4, Cy: this submission was made under the name “Ann Lee”");
  await expect(grades.locator(".class-bars").last().getByRole("listitem")).toHaveText(["A. Yes1", "B. No ✓1", "no answer0"]);
  await check(page, "the grades", "dialog");
  const csv = String(await saved(page, "Save as CSV")).split("\r\n");
  expect(csv.slice(1, 3)).toEqual(['"Lee, Ann",,,1,1,No,2,,', "<b>Bob,,,0,0,Yes,0,,"]);

  const [run] = await Promise.all([page.context().waitForEvent("page"), grades.getByRole("link", { name: /^Lee, Ann reached goal 1/ }).click()]);
  await expect(run.getByRole("heading", { name: "Goal reached!" })).toBeVisible();
  await expect(dialog(run)).toHaveCount(0);

  await button(grades, "Close").click();
  await drop(page, "form.xlsx", "PK\x03\x04");
  await expect(alert(page)).toContainText("form.xlsx: this file is a workbook");
});

test("a list in a legacy encoding keeps its names, and the guess is named", async ({ page }) => {
  await open(page, "./#scenario=raft/leader-crash");
  await button(page, "Share").click();
  const row = (name) => `${name};https://example.org/#scenario=raft/leader-crash\r\n`;
  const buffer = Buffer.from(row("\xa3ukasz Wi\x9cniewski") + row("Ma\xb3gorzata D\xb9browska"), "latin1");
  await dialog(page).getByLabel("Open a file…").setInputFiles({ name: "excel.csv", mimeType: "text/csv", buffer });
  const grades = page.getByRole("dialog", { name: "Grades" });
  await expect(grades.getByRole("rowheader")).toHaveText(["Łukasz Wiśniewski", "Małgorzata Dąbrowska"]);
  await expect(grades).toContainText("excel.csv: the encoding was guessed to be windows-1250.");
  await expect(grades.getByRole("status")).toHaveText(/graded 2 of 2 students\.\s*$/);
});

test("answers belong to their student, and viewing a submission stores nothing", { tag: "@full" }, async ({ page, visitor }) => {
  const link = await handOut(page);
  const shared = await visitor();
  await readFast(shared);
  await sign(shared, link, "Ann");
  await work(shared, "No", 3);
  const ann = await handIn(shared, "reached");
  await shared.keyboard.press("Escape");
  await sign(shared, link, "Bob");
  await handIn(shared, "not reached");
  await shared.keyboard.press("Escape");
  await shared.evaluate(() => history.go(-2));
  await expect(dialog(shared).getByRole("textbox", { name: "Your name" })).toHaveValue("");
  await expect(shared.getByRole("banner")).not.toContainText("Ann");
  await dialog(shared).getByRole("textbox", { name: "Your name" }).fill("ann");
  await button(dialog(shared), "Begin").click();
  expect(await handIn(shared, "reached")).toBe(ann);

  const other = await visitor();
  await other.goto(ann);
  await expect(alert(other)).toContainText("This work belongs to Ann");
  await button(other.locator("header"), "Submit").click();
  await expect(dialog(other).getByRole("listitem").locator("small")).toHaveText(["answered", "reached"]);
  await expect(dialog(other).getByRole("textbox", { name: "Your answers" })).toHaveCount(0);
  expect(await other.evaluate(() => Object.keys(localStorage))).toEqual(["quorate.open"]);
  await dialog(other).getByRole("textbox", { name: "Your name" }).fill("Ann");
  await button(dialog(other), "Begin").click();
  expect(await handIn(other, "reached"), "Ann continues on another computer").toBe(ann);
});

test("a returning student sees the answer that counts and their attempt, and the next student does not", { tag: "@full" }, async ({ page: student }) => {
  await readFast(student);
  const requests = await persistenceRequests(student);
  const ask = () => student.getByRole("button", { name: /^Play · / }).press("PageDown");
  await sign(student, HANDOUT, "Ann");
  expect(await requests()).toBe(0);
  await work(student, "Yes", 3);
  const ann = await handIn(student, "reached");
  expect(await requests()).toBe(1);

  await student.goto("about:blank");
  await sign(student, HANDOUT, "Ann");
  await ask();
  await expect(student.getByText("Your first answer was “Yes”. Only that answer counts.")).toBeVisible();
  await button(student, "No").click();
  await expect(student.getByText("✓ already reached")).toBeVisible();
  await handIn(student, "reached");
  await expect(dialog(student).getByRole("listitem").first()).toContainText(/Yes\s*incorrect/);
  await button(dialog(student), "Open my attempt").click();
  await expect(student.getByRole("heading", { name: "Goal reached!" })).toBeVisible();
  expect(await handIn(student, "reached")).toBe(ann);

  await student.keyboard.press("Escape");
  await sign(student, HANDOUT, "Bob");
  await ask();
  await expect(button(student, "Yes")).toBeVisible();
  await expect(student.getByText(/Your first answer|Last time/)).toHaveCount(0);
});

test("a wrong answer waits for the reader, and is recalled on the next visit unless the lesson is presented", { tag: "@full" }, async ({ page }) => {
  const requests = await persistenceRequests(page);
  const ask = async (mode) => {
    await page.goto("about:blank");
    await page.goto(`${linkTo(LESSON)}&open=${mode}`);
    await page.getByRole("button", { name: /^Play · / }).press("PageDown");
    await expect(button(page, "Yes")).toBeVisible();
  };
  await ask("watch");
  await button(page, "Yes").press("Enter");
  await expect(button(page, "Continue the lesson")).toBeFocused();
  await expect(button(page, "Pause")).toHaveCount(0);
  await expect(page.getByText("Not quite. Correct answer: No.")).toBeVisible();
  await page.keyboard.press("Enter");
  await expect(page.getByRole("heading", { name: "Let nobody lead." })).toBeVisible();
  expect(await requests(), "a visitor is not prompted").toBe(0);
  await ask("watch");
  await expect(page.getByText("Last time, you answered “Yes”.")).toBeVisible();
  await ask("present");
  await expect(page.getByText("Last time")).toHaveCount(0);
});

test("a student is warned if answers cannot be stored, and can still submit them", { tag: "@full" }, async ({ page: student }) => {
  await readFast(student);
  await student.addInitScript(() => (Storage.prototype.setItem = () => { throw new DOMException("full", "QuotaExceededError"); }));
  await student.goto(HANDOUT);
  await expect(alert(dialog(student))).toContainText("Your work cannot be saved");
  await dialog(student).getByRole("textbox", { name: "Your name" }).fill("Ann");
  await button(dialog(student), "Begin").click();
  await work(student, "No", 3);
  await expect(alert(student)).toContainText("Your work cannot be saved");
  await handIn(student, "reached");
  await expect(alert(dialog(student))).toContainText("Your work cannot be saved");
});

test("a SCORM package reports its score to a public runtime, and goes on where it was left", { tag: "@full" }, async ({ page, visitor }) => {
  await handOut(page);
  const files = unzipSync(await saved(page, "Save as a SCORM package"));
  const manifest = await page.evaluate((text) => {
    const xml = new DOMParser().parseFromString(text, "application/xml");
    const all = (name) => [...xml.getElementsByTagName(name)];
    return { title: all("title")[0].textContent, files: all("file").map((file) => file.getAttribute("href")), start: all("resource")[0].getAttribute("href") };
  }, Buffer.from(files["imsmanifest.xml"]).toString());
  expect(manifest.title).toBe(LESSON.title);
  expect(Object.keys(files)).toEqual(["imsmanifest.xml", ...manifest.files]);

  const lms = await visitor();
  const home = new URL("lms/", page.url()).href;
  const runtime = readFileSync(createRequire(import.meta.url).resolve("scorm-again/scorm12"));
  await lms.route(`${home}**`, (route) => {
    const name = new URL(route.request().url()).pathname.split("/").pop();
    const body = { "": '<script src="runtime.js"></script><iframe width="1200" height="760"></iframe>', "runtime.js": runtime }[name] ?? Buffer.from(files[name]);
    return route.fulfill({ body, contentType: name.endsWith(".js") ? "text/javascript" : "text/html" });
  });
  const launch = async (kept, hash = "") => {
    await lms.goto(home);
    await lms.evaluate(([kept, start]) => {
      window.API = new window.Scorm12API({ logLevel: 4 });
      window.API.loadFromJSON({ cmi: { ...kept, core: { student_name: "Lee, Ann", student_id: "7", ...kept.core } } });
      window.calls = [];
      for (const name of ["LMSCommit", "LMSFinish"]) window.API.on(name, () => window.calls.push(name));
      document.querySelector("iframe").src = start;
    }, [kept, manifest.start + hash]);
    return lms.frameLocator("iframe");
  };
  const result = () => lms.evaluate(() => [window.API.cmi.core.score.raw, window.API.cmi.core.lesson_status]);
  const lesson = await launch({});
  await work(lesson, "Yes", 0);
  await expect.poll(result).toEqual(["0", "incomplete"]);
  for (const name of ["S1", "S2", "S3"]) await button(lesson, `Remove a vote from ${name}`).click();
  await expect.poll(result).toEqual(["50", "completed"]);
  await lms.evaluate(() => (document.querySelector("iframe").src = "about:blank"));
  await expect.poll(() => lms.evaluate(() => window.calls)).toEqual(expect.arrayContaining(["LMSCommit", "LMSFinish"]));

  const done = await lms.evaluate(() => window.API.cmi.suspend_data);
  const again = await launch({ suspend_data: done, core: { entry: "resume" } });
  await button(again.locator("header"), "Submit").click();
  await expect(dialog(again)).toContainText(/Submitting as Lee, Ann\..*Your score is 50 %/s);

  // The platform decides who is working, even if the frame's address is another student's.
  const { hash } = new URL(lms.frames()[1].url());
  const next = await launch({ suspend_data: "none", core: { entry: "resume", student_name: "Bo" } }, hash);
  await expect(next.getByRole("banner")).toContainText("Bo · ");
  await button(next.locator("header"), "Submit").click();
  await expect(dialog(next)).toContainText(/Submitting as Bo\..*Your score is 0 %/s);

  // The browser keeps the work that the platform refuses, for this attempt only.
  const refused = await launch({ core: { entry: "resume", lesson_location: "first" } });
  await button(refused.locator("header"), "Submit").waitFor();
  await lms.evaluate(() => (window.API.LMSSetValue = () => "false"));
  await work(refused, "No", 0);
  await expect(alert(refused)).toContainText("the learning platform is not responding");
  await launch({ core: { entry: "resume", lesson_location: "first" } });
  await expect.poll(result).toEqual(["50", "incomplete"]);
  await work(await launch({ suspend_data: done, core: { entry: "ab-initio", lesson_location: "first" } }), "Yes", 0);
  await expect.poll(result).toEqual(["0", "incomplete"]);

  const review = await launch({ core: { lesson_mode: "review", lesson_status: "completed", score: { raw: "100" } } });
  await work(review, "Yes", 0);
  await button(review.locator("header"), "Submit").click();
  await expect(dialog(review)).toContainText("your score will not change");
  expect(await result()).toEqual(["100", "completed"]);

  await lms.goto(home + manifest.start);
  await dialog(lms).getByRole("textbox", { name: "Your name" }).fill("Ann");
  await button(dialog(lms), "Begin").click();
  await expect(alert(lms)).toContainText("the learning platform is not responding");
});
