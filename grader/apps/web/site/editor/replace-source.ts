import { isolateHistory } from '@codemirror/commands';
import { Annotation, type EditorState, type Transaction, type TransactionSpec } from '@codemirror/state';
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
