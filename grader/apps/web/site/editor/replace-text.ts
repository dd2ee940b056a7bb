import { isolateHistory } from '@codemirror/commands';
import {
  Annotation,
  type EditorState,
  type Transaction,
  type TransactionSpec,
  type Extension,
} from '@codemirror/state';
import { EditorView } from '@codemirror/view';
import { changedParts } from '../storage/changed-parts.ts';

const replacement = Annotation.define<true>();

/** Changes only the part of the text that differs. A cursor inside that part keeps its line and column. */
export function replaceSource(state: EditorState, source: string): TransactionSpec {
  const doc = state.toText(source);
  const [before, after] = [state.doc.toString(), doc.toString()];
  if (before === after) return {};
  const { start: from, removed, inserted } = changedParts(before, after);
  const to = from + removed.length;
  const { head } = state.selection.main;
  const oldLine = state.doc.lineAt(head);
  const newLine = doc.line(Math.min(oldLine.number, doc.lines));
  const anchor = Math.min(newLine.from + head - oldLine.from, newLine.to);
  return {
    changes: { from, to, insert: inserted },
    ...(from < head && head < to && { selection: { anchor } }),
    annotations: [replacement.of(true), isolateHistory.of('full')],
  };
}

export function isReplacement(transaction: Transaction): boolean {
  return transaction.annotation(replacement) === true;
}

/**
 * Replaces a selection of several lines without the browser's help. When a browser joins lines, it may turn a note into
 * code or drop a line break beside it. CodeMirror corrects only some of that, and only if it takes less than 50 ms.
 */
export const typeOverLines: Extension = EditorView.domEventHandlers({
  beforeinput: ({ inputType, data }, view) => {
    const { state } = view;
    const { from, to } = state.selection.main;
    if (inputType !== 'insertText' || data === null || to <= state.doc.lineAt(from).to) return false;
    const insert = (): Transaction =>
      state.update(state.replaceSelection(data), { userEvent: 'input.type', scrollIntoView: true });
    // An input handler may do something else, such as putting brackets around the selection.
    const isHandled = state.facet(EditorView.inputHandler).some((handle) => handle(view, from, to, data, insert));
    if (!isHandled) view.dispatch(insert());
    return true;
  },
});
