// Somebody who presses everything: a seeded stream of clicks, drags, keys, odd numbers and texts, files and sizes.

const SIZES = [[320, 568], [390, 844], [768, 1024], [1024, 600], [1440, 900], [1920, 1080], [2560, 1440]];
export const KEYS = [
  "Space", "ArrowRight", "ArrowLeft", "ArrowUp", "ArrowDown", "PageUp", "PageDown", "Home", "End", "Enter", "Escape", "Tab", "Shift+Tab",
  "Delete", "n", "p", "c", "r", "+", "-", "?", "Control+z", "Control+Shift+z",
];
const TEXTS = [
  "", "0", "-1", "7", "1e9", "1e-9", "NaN", "0.5", "99999999999999999999", "٣", "<img src=x onerror=alert(1)>", "S1", "{{a1},{a2}}", "x".repeat(5_000), `${"e ".repeat(2_500)}x`,
  "宽👩‍👩‍👧",
];
const FILES = [
  ["any.json", JSON.stringify({ version: 1, protocol: "paxos", nodes: 3, duration: 700 })],
  ["bad.json", '{"version": 1, "protocol": "raft", "nodes": -3}'],
  ["history.jsonl", '{"process":0,"type":"invoke","f":"write","value":1}\n{"process":0,"type":"ok","f":"write","value":1}'],
  ["noise.bin", "\u0000\u0001\uffff"],
];

/** Numbers from 0 to 1 that follow from a seed (mulberry32). */
export function dice(seed) {
  let state = seed >>> 0;
  return () => {
    state = (state + 0x6d2b79f5) >>> 0;
    let bits = Math.imul(state ^ (state >>> 15), 1 | state);
    bits = (bits + Math.imul(bits ^ (bits >>> 7), 61 | bits)) ^ bits;
    return ((bits ^ (bits >>> 14)) >>> 0) / 2 ** 32;
  };
}

/** Where a control is that can be reached now: of all of them, the one at that part of the list. */
function controlAt(page, part) {
  return page.evaluate((part) => {
    const controls = [...document.querySelectorAll("button, input, select, textarea, summary, [tabindex], [role=slider], canvas")];
    const within = document.querySelector("dialog[open]") ?? document;
    const reached = controls.filter((control) => control.checkVisibility()).flatMap((control) => {
      const { left, top, width, height } = control.getBoundingClientRect();
      const [x, y] = [left + width / 2, top + height / 2];
      const hit = document.elementFromPoint(x, y);
      const free = within.contains(control) && !control.disabled && hit && (control.contains(hit) || hit.contains(control));
      return free ? [{ x, y, width, height, kind: control.type ?? control.tagName.toLowerCase(), name: control.ariaLabel ?? control.textContent.slice(0, 40) }] : [];
    });
    if (within !== document) reached.push({ x: 3, y: 3, width: 6, height: 6, kind: "backdrop", name: within.ariaLabel });
    return reached[Math.floor(part * reached.length)];
  }, part);
}

async function choose(page, at, chance) {
  await page.mouse.click(at.x, at.y);
  await page.keyboard.press(chance() < 0.5 ? "ArrowDown" : "ArrowUp");
  await page.keyboard.press("Enter");
}

export async function closeDialogs(page) {
  for (let open = 0; open < 6 && (await page.locator("dialog[open]").count()) > 0; open += 1) await page.keyboard.press("Escape");
}

/** What needs several presses in a row, and would seldom come about by chance. */
const ERRANDS = {
  "takes another protocol and size while it plays": async (page, of) => {
    await page.keyboard.press("2");
    await press(page, /^(Play|播放)$/);
    await pick(page, /^(Protocol|协议)$/, of);
    const count = await named(page, "input", /^(Number of nodes|节点数.*)$/);
    await count?.evaluate((box, value) => Object.assign(box, { value }).dispatchEvent(new Event("change", { bubbles: true })), of([3, 5, 7]));
    await count?.dispose();
  },
  "puts another protocol beside it": async (page, of) => {
    await page.keyboard.press("2");
    await pick(page, /^(Side by side|并排)$/, of);
  },
  "starts a search and leaves it": async (page) => {
    await press(page, /^(Analyse runs|分析运行)$/);
    await press(page, /^(Start|开始)$/);
    await page.keyboard.press("Escape");
  },
};

/** The first of some elements whose label or text is `name`, in sight or not: on a phone much is behind a tab. */
async function named(page, selector, name) {
  const look = ([selector, name]) => [...document.querySelectorAll(selector)].find((one) => name.test(one.ariaLabel ?? one.textContent.trim()));
  return (await page.evaluateHandle(look, [selector, name])).asElement();
}

export async function press(page, name) {
  const button = await named(page, "button", name);
  await button?.evaluate((button) => button.click());
  // A handle would keep the element alive, with all of the view that it stood in.
  await button?.dispose();
}

async function pick(page, name, of) {
  const list = await named(page, "select", name);
  if (!list) return;
  const values = await list.evaluate((list) => [...list.options].map((option) => option.value));
  await list.evaluate((list, value) => {
    list.value = value;
    list.dispatchEvent(new Event("change", { bubbles: true }));
  }, of(values));
  await list.dispose();
}

/** One thing that somebody does; what it was, in words. */
export async function act(page, chance) {
  const of = (list) => list[Math.floor(chance() * list.length)];
  if (chance() < 0.05) {
    const errand = of(Object.keys(ERRANDS));
    await closeDialogs(page);
    await ERRANDS[errand](page, of);
    return errand;
  }
  const what = chance();
  if (what < 0.04) {
    const [width, height] = of(SIZES);
    await page.setViewportSize({ width, height });
    return `is ${width} × ${height}`;
  }
  if (what < 0.06) {
    const [name, text] = of(FILES);
    await page.evaluate(([name, text]) => {
      const data = new DataTransfer();
      data.items.add(new File([text], name));
      const place = document.querySelector("main") ?? document.body;
      for (const type of ["dragover", "drop"]) place.dispatchEvent(new DragEvent(type, { dataTransfer: data, bubbles: true, cancelable: true }));
    }, [name, text]);
    return `drops ${name}`;
  }
  if (what < 0.3) {
    const key = of(KEYS);
    await page.keyboard.press(key);
    return `presses ${key}`;
  }
  const at = await controlAt(page, chance());
  if (!at) return "finds nothing to press";
  const place = `${at.kind} "${at.name}"`;
  if (what < 0.42) {
    await page.mouse.move(at.x, at.y);
    await page.mouse.down();
    await page.mouse.move(at.x + (chance() - 0.5) * 600, at.y + (chance() - 0.5) * 200, { steps: 4 });
    await page.mouse.up();
    return `drags ${place}`;
  }
  if (what < 0.46) {
    await page.mouse.move(at.x, at.y);
    await page.mouse.wheel((chance() - 0.5) * 800, (chance() - 0.5) * 800);
    return `turns the wheel over ${place}`;
  }
  if (at.kind === "select-one") {
    await choose(page, at, chance);
    return `chooses in ${place}`;
  }
  if (chance() < 0.1) {
    // Not the mouse's own right button, whose menu has the browser's Back in it.
    await page.evaluate(([clientX, clientY]) => {
      const right = { clientX, clientY, button: 2, bubbles: true, cancelable: true };
      document.elementFromPoint(clientX, clientY)?.dispatchEvent(new MouseEvent("contextmenu", right));
    }, [at.x, at.y]);
    return `asks for the menu of ${place}`;
  }
  await page.mouse.click(at.x, at.y);
  if (!["number", "search", "text", "textarea"].includes(at.kind)) return `clicks ${place}`;
  const text = of(TEXTS);
  await page.keyboard.press("ControlOrMeta+a");
  await page.keyboard.insertText(text);
  await page.keyboard.press("Enter");
  return `types ${JSON.stringify(text.slice(0, 30))} into ${place}`;
}
