// Things that people do and that could take long. A tour is a list of named steps in one page.

import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import * as runs from "./scenarios.mjs";
import { click, computed, find, focus, key } from "./visit.mjs";

const go = (address) => (page) => page.goto("about:blank").then(() => page.goto(address));
const rest = (page) => page.waitForTimeout(3_000);
const tab = (name) => (page) => click(page, "", `#tab-${name}`);

/** Opens the dialog of a button, does something in it, and closes it. */
const dialog = (name, use = computed) => async (page) => {
  await click(page, name);
  await find(page, "dialog[open]");
  await use(page);
  await page.keyboard.press("Escape");
};

const download = (name) => (page) => Promise.all([page.waitForEvent("download"), click(page, name)]);

const search = (kind) => dialog("Find a failure", async (page) => {
  await click(page, kind, "dialog button");
  await click(page, "Start");
  await rest(page);
});

/** Moves a slider or a fault by a step, and waits for the strip of its other values. */
const nudge = (selector) => async (page) => {
  await focus(page, selector);
  await page.keyboard.press("ArrowRight");
  await rest(page);
};

/** Drags a selection from the setup to the timeline. */
async function select(page) {
  await (await find(page, ".setup dfn")).hover();
  await page.mouse.down();
  await page.mouse.move(700, 780, { steps: 4 });
  await page.mouse.up();
}

async function play(page) {
  await key(page, " ");
  await rest(page);
  await key(page, " ");
}

/** Chooses the option with this text in the first list that has it. */
const choose = (text) => async (page) => {
  await (await find(page, "option", text)).evaluate((option) => void setTimeout(() => {
    option.selected = true;
    option.closest("select").dispatchEvent(new Event("change", { bubbles: true }));
  }));
};
const fork = choose("itself, as a fork");

/** Opens a file with these lines from the dialog for sharing, and waits for an element. */
async function openFile(page, lines, selector) {
  const folder = mkdtempSync(join(tmpdir(), "quorate-"));
  const file = join(folder, "file.jsonl");
  writeFileSync(file, lines.join("\n"));
  await page.setInputFiles("dialog input[type=file]", file);
  await find(page, selector);
  rmSync(folder, { recursive: true });
}

/** Opens a history of nearly as many bytes and operations as are allowed. */
function openHistory(page) {
  const line = (type, value) => JSON.stringify({ process: 0, type, f: "write", value }).padEnd(320);
  const lines = Array.from({ length: 95_000 }, (_, value) => [line("invoke", value), line("ok", value)]);
  return openFile(page, lines.flat(), "dialog .figure");
}

/** Opens the recording of 101 nodes, with 180,000 messages and 9,000 writes, nearly as many lines as are allowed. */
function openRecording(page) {
  const nodes = Array.from({ length: 101 }, (_, place) => `S${place + 1}`);
  const write = (value) => {
    const [at, request] = [10 * value, { process: "c1", node: "S1", f: "write", key: `k${value % 100}`, value }];
    const send = (_, place) => ({ at, type: "send", from: "S1", to: nodes[1 + ((20 * value + place) % 100)], message: "Append", arrives: at + 40 });
    return [{ at, type: "invoke", ...request }, ...Array.from({ length: 20 }, send), { at: at + 5, type: "ok", ...request }];
  };
  const lines = [{ recording: 1, system: "Large", nodes }, ...Array.from({ length: 9_000 }, (_, value) => write(value)).flat()];
  return openFile(page, lines.map((line) => JSON.stringify(line)), ".page.recorded");
}

const TABS = Object.fromEntries(["messages", "checks", "clients", "faults", "logs", "trace"].map((name) => [`tab ${name}`, tab(name)]));
const weight = nudge(".weight-row input[type=range]");
const fault = nudge(".pic-windows [role=slider]");
const end = (page) => key(page, "End");
const watch = (page) => key(page, "1");
const picture = dialog("Share link", download("Save picture"));
const undo = (page) => key(page, "Control+z");
const node = (page) => find(page, ".node").then((node) => node.dispatchEvent("click"));

const share = dialog("Share link");
const lesson = (page) => key(page, "l").then(() => find(page, "#lesson-title")).then(() => rest(page));

/** Types a text into a field, and confirms it. */
const type = (selector, text) => async (page) => {
  await focus(page, selector);
  await page.keyboard.insertText(text);
  await page.keyboard.press("Enter");
};
const searchTrace = (text) => type(".claim-form input", text);

const manyValues = dialog("Find a failure", async (page) => {
  await click(page, "Many runs", "dialog button");
  await type(".sweep-row input[type=text]", "faults[0]=0..2000/400")(page);
  await type(".sweep-row input[type=number]", "5")(page);
  await click(page, "Start");
  await find(page, ".sweep-table");
  await rest(page);
});

const ownSweep = dialog("Find a failure", async (page) => {
  await click(page, "Many runs", "dialog button");
  await click(page, "Start");
  await find(page, ".sweep-table");
  await page.waitForTimeout(3_000);
});

/** Steps after which everything is drawn anew. The last one returns to English. */
const LOOKS = {
  colours: (page) => click(page, "Colours: as the system").then(() => click(page, "Colours: light")),
  "smaller window": (page) => page.setViewportSize({ width: 1100, height: 700 }),
  language: (page) => click(page, "", ".lang").then(() => computed(page)).then(() => click(page, "", ".lang")),
};

/** Opens each protocol in a new page, and looks at its messages and clients. */
const PROTOCOLS = Object.entries(runs.WIDE).flatMap(([protocol, address]) => [
  [protocol, go(address)],
  [`${protocol}, tabs`, (page) => tab("messages")(page).then(() => computed(page)).then(() => tab("clients")(page))],
]);

export const TOURS = {
  "first-visit": {
    open: (page) => page.goto(runs.HOME).then(() => rest(page)),
    workbench: (page) => key(page, "2"),
    gallery: dialog("Scenarios"),
    "search the gallery": dialog("Scenarios", type(".gallery-search input", "e")),
    catalogue: dialog("Protocols"),
    share,
    "save the page": dialog("Share link", download("Save as a web page")),
    fault,
    fork,
    ...LOOKS,
    lesson: (page) => key(page, "l"),
    "history of 60 MB": dialog("Share link", openHistory),
  },
  searches: { open: go(runs.SEVEN), "many runs": search("Many runs"), "find a failure": search("Find a failure"), "play meanwhile": play },
  "51-nodes": { open: go(runs.FIFTY_ONE), play, weight, undo },
  "101-nodes": {
    open: go(runs.WIDEST),
    ...TABS,
    "save the trace": download("ShiViz"),
    picture,
    "a node": node,
    "back to the logs": tab("logs"),
    weight,
    undo,
    fault,
    "quorum systems": (page) => click(page, "Other quorum systems"),
    "own rule": type("input.quorum-rule", "S1*S2"),
    "choose a system": (page) => click(page, "", ".systems tr:last-child button"),
    fork,
    ...LOOKS,
    watch,
  },
  protocols: Object.fromEntries(PROTOCOLS),
  "other-protocol": { open: go(runs.WIDE["two-phase-commit"]), paxos: choose("Paxos Commit"), raft: choose("Raft"), undo },
  "fewer-nodes": { open: go(runs.WIDE.caspaxos), three: (page) => click(page, "3") },
  "by-hand": { open: go(runs.WIDE["version-store"]), "a node": node, "put off": (page) => click(page, "Put off: hand over") },
  "long-protocols": Object.fromEntries(Object.entries(runs.LATE).flatMap(([protocol, address]) => [[protocol, go(address)], [`${protocol}, end`, end]])),
  recording: { workbench: go(runs.SEVEN), open: dialog("Share link", openRecording), end, ...TABS, watch },
  "200-faults": { open: go(runs.MOST_FAULTS), fault, play, ...LOOKS, watch },
  registers: { open: go(runs.REGISTERS), ...LOOKS, ...TABS },
  average: { open: go(runs.AVERAGE), play, end },
  elections: { open: go(runs.ELECTIONS), end, picture, watch },
  minute: { open: go(runs.MINUTE), end, ...TABS, "save the trace": download("JSON"), fork },
  "million-events": {
    open: go(runs.LONGEST),
    end,
    "a node": node,
    "notable event": (page) => key(page, "p"),
    ...TABS,
    "search for words": searchTrace("becomeleader"),
    "search for a long text": searchTrace(`${"e ".repeat(2_500)}x`),
    "search for a claim": searchTrace('{"decided": "everywhere"}'),
    picture,
    weight,
    undo,
    watch,
  },
  hostile: { open: go(runs.HOSTILE), keys: dialog("Keyboard shortcuts"), end, "a node": node, ...TABS, picture, weight, watch },
  embed: { "5 nodes": go(runs.embedded(runs.DRAGGED)), "101 nodes": go(runs.embedded(runs.WIDEST)) },
  "400-values": { open: go(runs.DRAGGED), "many runs": manyValues },
  "500-interventions": { open: go(runs.HANDS), faults: tab("faults") },
  "64-claims": { open: go(runs.CLAIMS), checks: tab("checks"), lesson, title: type("#lesson-title", "A title") },
  "32-sentences": { open: go(runs.STORY), share, lesson, goal: (page) => click(page, "Goal"), end },
  "6-goals": { open: go(runs.GOALS), share, lesson },
  "long-goal": { open: go(runs.LONG_GOAL) },
  "wide-goal": { open: go(runs.WIDE_GOAL), lesson, form: (page) => click(page, "", ".lesson-line") },
  "8-changes": { open: go(runs.CHANGES), weight },
  "32-clients": { open: go(runs.CLIENTS), clients: (page) => click(page, "Clients", "summary h2"), weight },
  "100-keys": { open: go(runs.KEYS), end, checks: tab("checks"), clients: tab("clients"), lesson, "try it": (page) => click(page, "Try it") },
  versions: { open: go(runs.VERSIONS), step: (page) => key(page, "ArrowLeft"), fork },
  "101-groups": { open: go(runs.GROUPS), faults: tab("faults"), form: (page) => click(page, "", ".fault-name") },
  "40-cuts": { open: go(runs.CUTS), fault, watch },
  "own-rule": { open: go(runs.OWN_RULE), availability: nudge(".verdict-block input") },
  "full-window": { open: go(runs.WINDOW), play, clients: tab("clients"), "play them": play, messages: tab("messages"), "play these": play, end },
  restarts: { raft: go(runs.RAFT_RESTART), end, "multi-paxos": go(runs.PAXOS_RESTART), zab: go(runs.ZAB_RESTART) },
  quiet: { open: go(runs.QUIET), play },
  "many-stops": { open: go(runs.STOPS) },
  levels: { open: go(runs.LEVELS), checks: tab("checks"), logs: tab("logs") },
  "long-link": { open: go(runs.DELAYS), end, share, embed: dialog("Embed"), weight, undo },
  "large-goals": { open: go(runs.LARGE_GOALS), share, weight, undo, lesson, form: (page) => click(page, "", ".lesson-line") },
  "checked-goals": { open: go(runs.CHECKED_GOALS), weight, undo, lesson },
  "repeated-requests": { open: go(runs.REPEATED), second: (page) => click(page, "", ".lab-name[aria-pressed=false]"), end, ...TABS },
  "rule-changes": { open: go(runs.RULE_CHANGES), end },
  selection: { open: go(runs.CROWD.raft), "drag over all panels": select },
  "long-next": { open: go(runs.NEXT), lesson },
  "wide-sweeps": { values: go(runs.VARIED), "run them": ownSweep, figures: go(runs.FIGURES), "run these": ownSweep },
};
