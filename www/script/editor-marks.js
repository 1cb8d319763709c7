// Marked lines: the one that stopped a node, and the one that caused what is on show.

import { StateEffect, StateField } from "@codemirror/state";
import { Decoration, EditorView } from "@codemirror/view";

/** @type {import("@codemirror/state").StateEffectType<{defect: number, cause: number}>} */
export const setMarks = StateEffect.define();

/**
 * The position at which a line starts, if there is such a line.
 * @param {import("@codemirror/state").EditorState} state
 * @param {number} line counted from 1
 */
export function startOf({ doc }, line) {
  return line >= 1 && line <= doc.lines ? doc.line(line).from : undefined;
}

export const marks = StateField.define({
  create: () => Decoration.none,
  update(marked, { changes, effects, state }) {
    const lines = effects.find((effect) => effect.is(setMarks))?.value;
    if (!lines) return marked.map(changes);
    const ranges = Object.entries(lines).flatMap(([kind, line]) => {
      const start = startOf(state, line);
      return start === undefined ? [] : [Decoration.line({ class: `cm-${kind}` }).range(start)];
    });
    return Decoration.set(ranges, true);
  },
  provide: (field) => EditorView.decorations.from(field),
});
