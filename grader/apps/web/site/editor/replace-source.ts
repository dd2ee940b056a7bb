import { isolateHistory } from '@codemirror/commands';
import { Annotation, type EditorState, type Transaction, type TransactionSpec } from '@codemirror/state';

const replacement = Annotation.define<true>();

/** Changes only the part of the text that differs. A cursor inside that part keeps its line and column. */
export function replaceSource(state: EditorState, source: string): TransactionSpec {
  const doc = state.toText(source);
  const [before, after] = [state.doc.toString(), doc.toString()];
  if (before === after) return {};
  const shorter = Math.min(before.length, after.length);
  let from = 0;
  while (from < shorter && before[from] === after[from]) from++;
  let suffix = 0;
  while (from + suffix < shorter && before.at(-1 - suffix) === after.at(-1 - suffix)) suffix++;
  const to = before.length - suffix;

  const { head } = state.selection.main;
  const oldLine = state.doc.lineAt(head);
  const newLine = doc.line(Math.min(oldLine.number, doc.lines));
  const anchor = Math.min(newLine.from + head - oldLine.from, newLine.to);
  return {
    changes: { from, to, insert: after.slice(from, after.length - suffix) },
    ...(from < head && head < to && { selection: { anchor } }),
    annotations: [replacement.of(true), isolateHistory.of('full')],
  };
}

export function isReplacement(transaction: Transaction): boolean {
  return transaction.annotation(replacement) === true;
}
