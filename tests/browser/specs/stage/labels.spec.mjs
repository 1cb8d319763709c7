// Whatever is written in the picture can be read: no label of a message, and no words beside a server, cover anything.

import { expect, test } from "../../support/page.mjs";
import { settled, traceOf } from "../../support/steps.mjs";

/** What covers something, in words, and the number of labels. */
function look() {
  const field = document.querySelector(".pic-flights").getBoundingClientRect();
  const box = (element) => {
    // Not getBoundingClientRect: in Firefox, that includes the outline around the letters.
    const { x, y, width, height } = element.getBBox();
    const corner = (x, y) => new DOMPoint(x, y).matrixTransform(element.getScreenCTM());
    const [{ x: left, y: top }, { x: right, y: bottom }] = [corner(x, y), corner(x + width, y + height)];
    return { text: element.textContent, left: left - field.left, right: right - field.left, top: top - field.top, bottom: bottom - field.top };
  };
  const words = [...document.querySelectorAll(".node-words text")].map(box);
  const nodes = [...document.querySelectorAll(".node-body")].map(box);
  // A message without a label has only a square to be tapped on, which is not drawn.
  const isLabel = (area) => area.getBBox().width !== area.getBBox().height;
  const labels = [...document.querySelectorAll(".sc-message rect")].filter(isLabel).map(box);
  // The box of a text is higher than its letters, and a label may touch something.
  const SLACK = 4;
  const meet = (one, other) =>
    Math.min(one.right, other.right) - Math.max(one.left, other.left) > SLACK &&
    Math.min(one.bottom, other.bottom) - Math.max(one.top, other.top) > SLACK;
  const liesOn = (one, node) => {
    const isCard = Math.abs(node.right - node.left - (node.bottom - node.top)) > 1;
    if (isCard) return meet(one, node);
    const [x, y, r] = [(node.left + node.right) / 2, (node.top + node.bottom) / 2, (node.right - node.left) / 2];
    return r - Math.hypot(Math.max(one.left - x, 0, x - one.right), Math.max(one.top - y, 0, y - one.bottom)) > SLACK;
  };
  const written = [...labels, ...words];
  const wrong = written.flatMap((one, place) => [
    ...written.slice(place + 1).filter((other) => meet(one, other)).map((other) => `${one.text} and ${other.text}`),
    ...nodes.filter((node) => liesOn(one, node)).map(() => `${one.text} on a server`),
    ...(one.left < -1 || one.right > field.width + 1 ? [`${one.text} is cut off`] : []),
  ]);
  return { wrong, count: labels.length };
}

// At a height of 720 px, the time bar leaves no room for two of Zab's labels. At 777 px, the picture has its full size.
for (const [width, height, labelsMin] of [[320, 640, 6], [1280, 720, 4], [1280, 777, 6]]) {
  test(`labels neither pile up nor cover anything: ${width} × ${height}`, { tag: "@full" }, async ({ visitor }) => {
    const page = await visitor({ viewport: { width, height } });
    const sentence = page.getByRole("heading", { level: 2 });
    for (const id of ["raft/leader-crash", "paxos/two-proposers", "zab/primary-order"]) {
      await page.goto("about:blank");
      await page.goto(`./#scenario=${id}&open=watch`);
      await traceOf(page);
      let labels = 0;
      const last = page.getByRole("group", { name: /^Your turn/ });
      while (!(await last.isVisible())) {
        const before = await sentence.innerText();
        await page.keyboard.press("PageDown");
        await expect(sentence).not.toHaveText(before);
        await settled(page);
        const { wrong, count } = await page.evaluate(look);
        expect(wrong, `${id}: ${await sentence.innerText()}`).toEqual([]);
        labels += count;
      }
      expect(labels, id).toBeGreaterThanOrEqual(labelsMin);
    }
  });
}
