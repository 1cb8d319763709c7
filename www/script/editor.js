// The editor of a node's code. It stands in a shadow root, where CodeMirror adopts its styles: the page's policy forbids <style>.

import { acceptCompletion, autocompletion, closeBrackets, closeBracketsKeymap } from "@codemirror/autocomplete";
import { defaultKeymap, history, historyKeymap, indentWithTab, isolateHistory } from "@codemirror/commands";
import { javascript, javascriptLanguage } from "@codemirror/lang-javascript";
import { bracketMatching, indentOnInput } from "@codemirror/language";
import { Compartment, EditorState } from "@codemirror/state";
import { EditorView, highlightSpecialChars, keymap, lineNumbers } from "@codemirror/view";
import { complete } from "./editor-completion.js";
import { marks, setMarks, startOf } from "./editor-marks.js";
import { theme } from "./editor-theme.js";

/** A single change is reported immediately. Rapid changes, as from a held key, are reported after a pause of this length. */
const PAUSE_MS = 50;

/**
 * @typedef {object} Options
 * @property {string} label the editor's name for screen readers
 * @property {string} completions the same for the list of completions
 * @property {boolean} fixed whether the code can only be read
 * @property {import("./editor-completion.js").Help} help
 */

const BASICS = [
  lineNumbers(),
  highlightSpecialChars(),
  history(),
  indentOnInput(),
  bracketMatching(),
  closeBrackets(),
  autocompletion({ icons: false }),
  javascript(),
  EditorView.lineWrapping,
  // The sentence of a defect appears below the code, and must not hide the cursor.
  EditorView.scrollMargins.of(() => ({ bottom: 56 })),
  keymap.of([...closeBracketsKeymap, ...defaultKeymap, ...historyKeymap, { key: "Tab", run: acceptCompletion }, indentWithTab]),
  marks,
  theme,
];

class Editor {
  #element = document.createElement("div");
  #options = new Compartment();
  #view;
  #onChange;
  #onTest;
  /** The source that the page has. */
  #source = "";
  /** The timer of a change that is not reported yet, or 0. */
  #pending = 0;
  /** When the last change was made, or the page finished handling it. */
  #activeAt = -Infinity;
  #marked = { defect: 0, cause: 0 };

  /**
   * @param {(source: string) => boolean} onChange returns whether the page takes the source
   * @param {() => void} onTest
   */
  constructor(onChange, onTest) {
    this.#onChange = onChange;
    this.#onTest = onTest;
    this.#element.className = "code-editor";
    const root = this.#element.attachShadow({ mode: "open" });
    this.#view = new EditorView({ root, parent: root, state: this.#state("", []) });
    // The page's shortcuts must not hear what is typed.
    this.#element.addEventListener("keydown", (event) => event.stopPropagation());
    this.#element.addEventListener("focusout", () => this.flush());
  }

  /**
   * @param {string} doc
   * @param {import("@codemirror/state").Extension} options
   */
  #state(doc, options) {
    const test = () => (this.#onTest(), true);
    const extensions = [
      keymap.of([{ key: "Mod-Enter", run: test }]),
      BASICS,
      this.#options.of(options),
      // The page opens a dropped file.
      EditorView.domEventHandlers({ drop: (event) => Boolean(event.dataTransfer?.files.length) }),
      EditorView.updateListener.of(({ docChanged }) => {
        if (!docChanged) return;
        clearTimeout(this.#pending);
        const isRapid = performance.now() - this.#activeAt < PAUSE_MS;
        this.#pending = window.setTimeout(() => this.flush(), isRapid ? PAUSE_MS : 0);
        this.#activeAt = performance.now();
      }),
    ];
    return EditorState.create({ doc, extensions });
  }

  #forgetChange() {
    clearTimeout(this.#pending);
    this.#pending = 0;
  }

  /**
   * Moves the editor into an element, with its cursor and its undo history.
   * @param {Element} parent
   */
  attach(parent) {
    parent.append(this.#element);
    const { doc, selection } = this.#view.state;
    this.reveal(doc.lineAt(selection.main.head).number);
  }

  /** @param {Options} options */
  configure({ label, completions, fixed, help }) {
    const effects = this.#options.reconfigure([
      EditorView.contentAttributes.of({ "aria-label": label, tabindex: "0" }),
      EditorState.phrases.of({ Completions: completions }),
      EditorState.readOnly.of(fixed),
      javascriptLanguage.data.of({ autocomplete: complete(help) }),
    ]);
    this.#view.dispatch({ effects });
  }

  /** Reports a change that waits. */
  flush() {
    if (!this.#pending) return;
    this.#forgetChange();
    const source = this.#view.state.doc.toString();
    if (source !== this.#source && this.#onChange(source)) this.#source = source;
    this.#activeAt = performance.now();
  }

  /**
   * Shows the page's source, unless it came from here.
   * @param {string} source
   * @param {boolean} isAnother whether it is another document, which begins an undo history of its own
   */
  setSource(source, isAnother) {
    if (source === this.#source) return;
    this.#source = source;
    const view = this.#view;
    if (isAnother) {
      view.setState(this.#state(source, this.#options.get(view.state) ?? []));
      view.scrollDOM.scrollTop = 0;
    } else {
      view.dispatch({ changes: { from: 0, to: view.state.doc.length, insert: source }, annotations: isolateHistory.of("full") });
    }
    this.#forgetChange();
  }

  /**
   * Marks two lines; 0 is none. A new mark is scrolled into sight, but not under the hands of somebody who types.
   * @param {number} defect the line that stopped a node
   * @param {number} cause the line of the step or message on show
   * @param {boolean} follows whether to scroll to `cause`
   */
  mark(defect, cause, follows) {
    if (this.#pending) return;
    const before = this.#marked;
    this.#marked = { defect, cause: follows ? cause : 0 };
    this.#view.dispatch({ effects: setMarks.of({ defect, cause }) });
    if (this.#view.hasFocus) return;
    if (defect && defect !== before.defect) this.reveal(defect);
    else if (follows && cause !== before.cause) this.reveal(cause);
  }

  /**
   * Scrolls the editor to a line that is out of sight. The page around it stays where it is.
   * @param {number} line
   */
  reveal(line) {
    this.#view.requestMeasure({
      read: (view) => {
        const start = startOf(view.state, line);
        return start === undefined ? undefined : view.lineBlockAt(start);
      },
      write: (block, { scrollDOM: box }) => {
        const isHidden = block && (block.top < box.scrollTop || block.bottom + block.height > box.scrollTop + box.clientHeight);
        if (isHidden) box.scrollTop = block.top - box.clientHeight / 2;
      },
    });
  }

  /**
   * Puts the cursor on a line.
   * @param {number} line
   */
  goTo(line) {
    const anchor = startOf(this.#view.state, line) ?? 0;
    this.#view.dispatch({ selection: { anchor }, effects: EditorView.scrollIntoView(anchor, { y: "center" }) });
    this.#view.focus();
  }
}

/**
 * Makes an editor that is not in the page yet.
 * @param {(source: string) => boolean} onChange
 * @param {() => void} onTest
 */
export function mount(onChange, onTest) {
  return new Editor(onChange, onTest);
}
