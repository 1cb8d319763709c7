// The editor's look, in the page's colours, which follow light and dark.

import { HighlightStyle, syntaxHighlighting } from "@codemirror/language";
import { EditorView } from "@codemirror/view";
import { tags } from "@lezer/highlight";

/** @param {string} colour */
const marked = (colour) => ({ background: `color-mix(in srgb, var(${colour}) 9%, var(--panel))`, boxShadow: `inset 4px 0 var(${colour})` });

const frame = EditorView.theme({
  "&": { height: "100%", background: "var(--panel)", color: "var(--ink)" },
  "&.cm-focused": { outline: "none" },
  ".cm-scroller": { overflow: "auto", fontFamily: "var(--mono)", lineHeight: "1.5", scrollbarWidth: "thin" },
  ".cm-content": { paddingBottom: "56px", caretColor: "var(--ink)" },
  ".cm-line": { paddingLeft: "8px" },
  ".cm-gutters": { border: "0", background: "var(--panel)", color: "var(--ink-3)" },
  ".cm-cause": marked("--accent"),
  ".cm-defect": { ...marked("--bad"), textDecorationLine: "underline", textDecorationStyle: "wavy", textDecorationColor: "var(--bad)", textDecorationThickness: "1px", textUnderlineOffset: "3px" },
  "&.cm-focused .cm-matchingBracket": { background: "none", outline: "1px solid var(--edge)" },
  ".cm-tooltip": { border: "1px solid var(--edge)", borderRadius: "6px", background: "var(--raised)", boxShadow: "0 6px 20px var(--shadow)" },
  ".cm-tooltip.cm-tooltip-autocomplete > ul": { fontFamily: "var(--mono)", maxHeight: "22em", borderRadius: "5px" },
  ".cm-tooltip.cm-tooltip-autocomplete > ul > li": { padding: "2px 8px" },
  ".cm-tooltip-autocomplete ul li[aria-selected]": { background: "var(--accent)", color: "var(--on-accent)" },
  ".cm-completionDetail": { marginLeft: "0", fontStyle: "normal" },
});

const syntax = HighlightStyle.define([
  { tag: tags.keyword, color: "var(--t6)" },
  { tag: [tags.string, tags.regexp], color: "var(--good)" },
  { tag: [tags.number, tags.bool, tags.null], color: "var(--warn)" },
  { tag: [tags.function(tags.propertyName), tags.function(tags.definition(tags.variableName))], color: "var(--accent)" },
  { tag: tags.comment, color: "var(--ink-2)", fontStyle: "italic" },
]);

export const theme = [frame, syntaxHighlighting(syntax)];
