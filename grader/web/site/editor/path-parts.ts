import { ensureSyntaxTree } from '@codemirror/language';
import type { EditorState } from '@codemirror/state';
import type { PathRow } from '../../../report/views/path-view.ts';

const PARSING_MS_MAX = 500;

/**
 * Splits a path wherever the grader calls a function again, as it does for each entry that an event applies. The editor
 * shows one part at a time, because the values of both calls would stand on the same lines.
 */
export function splitPath(rows: readonly PathRow[], state: EditorState): readonly (readonly PathRow[])[] {
  const { doc } = state;
  const headers = new Set<number>();
  const tree = ensureSyntaxTree(state, doc.length, PARSING_MS_MAX);
  for (let node = tree?.topNode.firstChild; node; node = node.nextSibling) headers.add(doc.lineAt(node.from).number);
  const parts: PathRow[][] = [];
  for (const row of rows) {
    const part = parts.at(-1);
    const isHeader = row.indent === '' && headers.has(row.line);
    if (!part || (isHeader && part.some(({ line, indent }) => line === row.line && indent === ''))) parts.push([row]);
    else part.push(row);
  }
  return parts;
}
