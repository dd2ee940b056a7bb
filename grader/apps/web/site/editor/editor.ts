import { acceptCompletion, closeBrackets, closeBracketsKeymap } from '@codemirror/autocomplete';
import { defaultKeymap, history, historyKeymap, indentWithTab } from '@codemirror/commands';
import { javascript } from '@codemirror/lang-javascript';
import { bracketMatching, indentOnInput, indentUnit } from '@codemirror/language';
import { highlightSelectionMatches, search, searchKeymap } from '@codemirror/search';
import { EditorState, Prec, type Extension } from '@codemirror/state';
import {
  drawSelection,
  EditorView,
  highlightActiveLineGutter,
  highlightSpecialChars,
  keymap,
  lineNumbers,
} from '@codemirror/view';
import type { Task } from '../../../../grading/results/model.ts';
import { callHelp, completion, hover } from './language-help.ts';
import { isReplacement, replaceSource, typeOverLines } from './replace-text.ts';
import type { PathView } from '../../../../learning/report/views/failure/path-view.ts';
import { executedLines } from './executed-lines.ts';
import { lineAt } from './line-at.ts';
import type { Excerpt } from './shown-values.ts';
import { setSuspectLines, suspectLines, type LineMark } from './suspect-lines.ts';
import { theme } from './theme.ts';
import { typeErrors } from './type-errors.ts';
import { showExcerpt, showPath } from './values-title.ts';

export type { LineMark };

export interface EditorOptions {
  /** The editor fills this element's height. */
  readonly parent: HTMLElement;
  readonly task: Task;
  readonly source: string;
  readonly onChange: (source: string) => void;
  /** Called for Ctrl-Enter or Cmd-Enter. The key event does not bubble. */
  readonly onGrade: () => void;
}

/** Lines are 1-based. */
export interface Editor {
  readonly getSource: () => string;
  /** Replaces the text as one step that can be undone. Does not call `onChange`. */
  readonly setSource: (source: string) => void;
  /** Replaces the marks of suspect lines. A mark disappears when its line is edited. */
  readonly markLines: (marks: readonly LineMark[]) => void;
  /** Shows a failure's excerpt, with its values, until the next edit. Scrolls to its key line. */
  readonly showExcerpt: (excerpt: Excerpt | null) => void;
  /** Shows the lines that ran instead, with their values, until the next edit. Scrolls to them. */
  readonly showPath: (path: PathView | null) => void;
  /** Puts the cursor on a line, scrolls to it and focuses the editor. */
  readonly goToLine: (line: number) => void;
  /** Scrolls the editor to a line that is out of view. The page, the cursor and the focus stay where they are. */
  readonly revealLine: (line: number) => void;
  readonly focus: () => void;
}

/** How long Tab moves the focus after Escape, unless another key is pressed. CodeMirror allows only two seconds. */
const LEAVE_WINDOW_MS = 600_000;

export function createEditor({ parent, task, source, onChange, onGrade }: EditorOptions): Editor {
  const view = new EditorView({
    parent,
    doc: source,
    extensions: [
      editing(),
      [typeErrors, completion, hover, callHelp].map((feature) => feature(task.submission)),
      keys(onGrade),
      suspectLines,
      executedLines,
      theme,
      EditorView.contentAttributes.of({
        'aria-label': `Code of ${task.manifest.file}. To leave the editor, press Escape and then Tab.`,
        tabindex: '0',
      }),
      EditorView.updateListener.of(({ transactions, state }) => {
        if (transactions.some((one) => one.docChanged && !isReplacement(one))) onChange(state.doc.toString());
      }),
    ],
  });
  return {
    getSource: () => view.state.doc.toString(),
    setSource: (text) => view.dispatch(replaceSource(view.state, text)),
    markLines: (marks) => view.dispatch({ effects: setSuspectLines.of(marks) }),
    showExcerpt: (excerpt) => showExcerpt(view, excerpt),
    showPath: (path) => showPath(view, path),
    goToLine: (number) => {
      const { from, text } = lineAt(view, number);
      const anchor = from + text.length - text.trimStart().length;
      view.dispatch({ selection: { anchor }, effects: EditorView.scrollIntoView(anchor, { y: 'center' }) });
      view.focus();
    },
    revealLine: (number) =>
      view.requestMeasure({
        read: ({ scrollDOM: { scrollTop, clientHeight } }) => {
          const { top } = view.lineBlockAt(lineAt(view, number).from);
          // A note below the line belongs to the next line's block.
          const { bottom } = view.lineBlockAt(lineAt(view, number + 1).from);
          return top >= scrollTop && bottom <= scrollTop + clientHeight ? scrollTop : top - clientHeight / 2;
        },
        write: (top) => view.scrollDOM.scrollTo({ top }),
      }),
    focus: () => view.focus(),
  };
}

function editing(): Extension {
  return [
    javascript({ typescript: true }),
    lineNumbers(),
    highlightActiveLineGutter(),
    highlightSpecialChars(),
    highlightSelectionMatches({ minSelectionLength: 2 }),
    drawSelection(),
    history(),
    indentUnit.of('  '),
    indentOnInput(),
    bracketMatching(),
    closeBrackets(),
    typeOverLines,
    search({ top: true }),
    EditorView.lineWrapping,
    EditorState.tabSize.of(2),
    EditorState.allowMultipleSelections.of(true),
  ];
}

function keys(onGrade: () => void): Extension {
  const grade = (): boolean => {
    onGrade();
    return true;
  };
  // Returns false, so that Escape also closes whatever is open.
  const allowLeaving = (view: EditorView): boolean => {
    view.setTabFocusMode(LEAVE_WINDOW_MS);
    return false;
  };
  const scope = 'editor search-panel';
  return [
    Prec.highest(
      keymap.of([
        { key: 'Ctrl-Enter', run: grade, stopPropagation: true, scope },
        { key: 'Meta-Enter', run: grade, stopPropagation: true, scope },
        // Every change is saved already, and the browser would offer to save the page.
        { key: 'Mod-s', run: () => true, scope },
        { key: 'Escape', run: allowLeaving },
      ]),
    ),
    keymap.of([
      ...closeBracketsKeymap,
      ...defaultKeymap,
      ...searchKeymap,
      ...historyKeymap,
      { key: 'Tab', run: acceptCompletion },
      indentWithTab,
    ]),
  ];
}
