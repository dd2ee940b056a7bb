import type { Line } from '@codemirror/state';
import type { EditorView } from '@codemirror/view';

/** Returns the line with a 1-based number, or the nearest one that exists. */
export function lineAt({ state: { doc } }: EditorView, number: number): Line {
  return doc.line(Math.max(1, Math.min(number, doc.lines)));
}
