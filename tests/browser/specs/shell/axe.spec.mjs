import { check } from "../../support/axe.mjs";
import { expect, test } from "../../support/page.mjs";
import { dialogOf, faults, inspector, open, settled, setup, tool, traceOf } from "../../support/steps.mjs";

const PANEL = "[role=tabpanel]";
const DIALOG = "dialog";
const CRASHED = "#scenario=raft/leader-crash&t=1208";
const either = (en, zh) => new RegExp(`^(${en}|${zh})$`);
const tab = (page, en, zh) => inspector(page).getByRole("tab", { name: either(en, zh) });

// Contrast is a matter of the theme, names of the language: each of both once.
for (const look of [{ colorScheme: "light", locale: "en-GB" }, { colorScheme: "dark", locale: "zh-CN" }]) {
  const { colorScheme, locale } = look;
  test.describe(`axe finds nothing: ${colorScheme}, ${locale}`, { tag: colorScheme === "dark" ? "@full" : [] }, () => {
    test("the page, and a message", { tag: "@full" }, async ({ visitor }) => {
      const page = await visitor(look);
      await open(page);
      await check(page, "as it opens");
      await open(page, "./#scenario=raft/none");
      await expect(page.getByRole("alert").getByRole("paragraph")).toBeVisible();
      await check(page, "a refusal", "[role=alert]");
      await page.getByRole("button", { name: either("Zoom in", "放大") }).click();
      await page.getByRole("slider", { name: either("Visible time range", "显示的时段") }).press("End");
      await check(page, "a part of the timeline, without the playhead", ".page-time");
    });

    test("a run that is told, from the first sentence to a goal", { tag: "@full" }, async ({ visitor }) => {
      const page = await visitor(look);
      await page.goto("./#scenario=raft/in-both");
      await traceOf(page);
      for (const [view, turns] of [["as it opens", 0], ["a vote", 2], ["a question", 3]]) {
        for (let turn = 0; turn < turns; turn += 1) await page.keyboard.press("PageDown");
        await settled(page);
        await check(page, view);
      }
      await page.goto("./#scenario=levels/5&goal=1");
      await page.getByRole("button", { name: either("Attack my cluster", "攻击我的集群") }).click();
      await expect(page.locator(".say-words.broken")).toBeVisible();
      await check(page, "a goal");
    });

    test("the sandbox", async ({ visitor }) => {
      const page = await visitor({ ...look, reducedMotion: "reduce" });
      await page.goto("./#live=1&t=600");
      await traceOf(page);
      await expect(page.getByRole("slider", { name: either("Extra delay", "额外延迟") })).toBeVisible();
      await check(page, "as it opens");
      await page.locator(".votes-steps button").last().click();
      await expect(page.locator(".pic-pin.change")).toBeVisible();
      await check(page, "a change of weights");
    });

    test("the inspector", { tag: "@full" }, async ({ visitor }) => {
      const page = await visitor(look);
      await open(page, `./${CRASHED}`);
      for (const [en, zh] of [["Logs", "日志"], ["Clients", "客户端"], ["Trace", "轨迹"]]) {
        await tab(page, en, zh).click();
        await check(page, en, PANEL);
      }
      await tab(page, "Logs", "日志").click();
      await inspector(page).getByRole("rowheader").getByRole("button").first().click();
      await check(page, "a node", PANEL);
      await faults(page).first().focus();
      await check(page, "a fault", PANEL);
      await open(page, "./#scenario=raft/leader-crash&t=230");
      await tab(page, "Messages", "消息").click();
      await inspector(page).getByRole("button", { expanded: false }).first().click();
      await check(page, "a message", PANEL);
    });

    test("a broken run, and a protocol without logs", { tag: "@full" }, async ({ visitor }) => {
      const page = await visitor(look);
      await open(page, "./#scenario=raft/two-leaders&t=700");
      await check(page, "what is broken");
      await tab(page, "Checks", "检查").click();
      await check(page, "checks", PANEL);
      await open(page, "./#scenario=paxos/two-proposers&t=120");
      await tab(page, "State", "状态").click();
      await check(page, "states", PANEL);
    });

    test("all of the setup", { tag: "@full" }, async ({ visitor }) => {
      const page = await visitor(look);
      await open(page, "./#scenario=raft/figure-8");
      await setup(page).evaluate((setup) => {
        for (const fold of setup.querySelectorAll("details:not([open]) > summary")) fold.click();
      });
      await check(page, "every part", ".page-setup");
    });

    test("dialogs", { tag: "@full" }, async ({ visitor }) => {
      const page = await visitor(look);
      await open(page);
      for (const [en, zh] of [["Scenarios", "场景"], ["Share", "分享"], ["Embed", "嵌入"], ["Keyboard shortcuts", "键盘快捷键"]]) {
        await dialogOf(page, either(en, zh));
        await expect(page.getByRole("dialog")).toBeVisible();
        await check(page, en, DIALOG);
        await page.keyboard.press("Escape");
        await expect(page.getByRole("dialog")).toHaveCount(0);
      }
      await page.getByRole("button", { name: /^S1[,，]/ }).first().click();
      await expect(page.getByRole("dialog", { name: "S1" })).toBeVisible();
      await check(page, "a node's list", ".page-stage");
    });

    test("a lesson that is written, and a solution that is shown", { tag: "@full" }, async ({ visitor }) => {
      const page = await visitor(look);
      await open(page, `./${CRASHED}`);
      await page.keyboard.press("l");
      const lesson = page.getByRole("region", { name: either("Lesson", "课程") });
      const named = (en, zh) => lesson.getByRole("button", { name: new RegExp(`^\\d+ (${en}|${zh})`) });
      const part = ".page-inspect";
      await check(page, "its steps", part);
      await named("Question", "提问").click();
      await check(page, "a question", part);
      await named("Goal", "目标").first().click();
      await check(page, "a goal", part);
      await lesson.getByRole("button", { name: either("Record another solution", "重新录制解法") }).click();
      await check(page, "a solution that is shown", ".recorder");
    });

    /** The dialog of the searches, at one of its kinds; a way to its buttons. */
    const searches = async (page, ...kind) => {
      await open(page, "./#scenario=paxos/unsafe-thresholds");
      await tool(page, either("Analyse runs", "分析运行"));
      const inside = (en, zh) => page.getByRole("dialog").getByRole("button", { name: either(en, zh) });
      await inside(...kind).click();
      return inside;
    };

    test("a failure that is found", { tag: ["@full", "@heavy"] }, async ({ visitor }) => {
      const page = await visitor(look);
      const inside = await searches(page, "Find a counterexample", "寻找反例");
      await check(page, "before a search", DIALOG);
      await inside("Start", "开始").click();
      await expect(inside("Open run", "打开")).toBeVisible();
      await check(page, "a failure", DIALOG);
    });

    test("an exploration", { tag: ["@full", "@heavy"] }, async ({ visitor }) => {
      const page = await visitor(look);
      const inside = await searches(page, "Explore every state", "穷举状态");
      await check(page, "before an exploration", DIALOG);
      await page.getByRole("dialog").getByRole("combobox").selectOption("7");
      const box = (name) => page.getByRole("dialog").getByRole("textbox", { name });
      await page.getByRole("dialog").getByRole("spinbutton").first().fill("2");
      await box(/^Q1/).fill("{{a1},{a2}}");
      await box(/^Q2/).fill("{{a1},{a2}}");
      await inside("Start", "开始").click();
      await expect(page.getByRole("listbox")).toBeVisible();
      await check(page, "a path", DIALOG);
      await box(/^Q2/).fill("{}");
      await inside("Start", "开始").click();
      await expect(page.getByRole("dialog").getByRole("alert")).toBeVisible();
      await check(page, "a refusal", DIALOG);
    });

    test("a history that is judged", { tag: "@full" }, async ({ visitor }) => {
      const page = await visitor(look);
      await searches(page, "Check a history", "检查历史");
      const line = (process, type, f, value) => JSON.stringify({ process, type, f, value });
      const stale = [
        line(0, "invoke", "write", 1), line(0, "ok", "write", 1), line(1, "invoke", "read", null),
        line(1, "ok", "read", null), line(2, "invoke", "write", 2),
      ].join("\n");
      const file = { name: "h.jsonl", mimeType: "text/plain", buffer: Buffer.from(stale) };
      await page.getByRole("dialog").locator("input[type=file]").setInputFiles(file);
      await expect(page.getByRole("dialog").getByRole("img")).toBeVisible();
      await check(page, "a history", DIALOG);
    });

    test("a search that goes on", { tag: ["@full", "@heavy"] }, async ({ visitor }) => {
      const page = await visitor(look);
      const inside = await searches(page, "Explore every state", "穷举状态");
      await page.getByRole("dialog").getByRole("combobox").selectOption("3");
      await page.getByRole("dialog").getByRole("spinbutton").first().fill("3");
      await inside("Start", "开始").click();
      await expect(page.getByRole("progressbar")).toBeVisible();
      await check(page, "while it explores", DIALOG);
      await page.keyboard.press("Escape");
      await expect(page.getByRole("dialog")).toHaveCount(0);
      await check(page, "the header while it explores", "header");
    });

    const phone = { ...look, viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true };

    test("a phone's stage, panels and menu", { tag: "@full" }, async ({ visitor }) => {
      const page = await visitor(phone);
      await open(page, `./${CRASHED}`);
      await check(page, "the Details view");
      await page.getByRole("button", { name: either("Tools", "工具") }).click();
      await expect(page.locator(".top .menu")).toBeVisible();
      await check(page, "the tools", ".top .menu");
    });

    test("embedded views", { tag: "@full" }, async ({ visitor }) => {
      const page = await visitor({ ...look, viewport: { width: 800, height: 460 } });
      const [lang] = locale.split("-");
      for (const query of ["view=split&controls=full", "view=stage&controls=play", "view=stage&controls=none", "view=lanes&controls=none"]) {
        await open(page, `./?embed&${query}&lang=${lang}${CRASHED}`);
        await check(page, query);
      }
    });
  });
}
