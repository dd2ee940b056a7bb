import { ensureSyntaxTree } from '@codemirror/language';
import type { EditorState } from '@codemirror/state';
import type { PathRow } from '../../../../learning/report/views/path-view.ts';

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

/** Names each part of a split path by the repeated function, such as `onApplied, call 2 of 3`, if there is only one. */
export function labelParts(parts: readonly (readonly PathRow[])[], { doc }: EditorState): readonly string[] {
  const [line, ...others] = new Set(parts.slice(1).map(([header]) => header?.line));
  const header = line !== undefined && others.length === 0 ? doc.line(line).text : '';
  const name = /\b(?:function|const)\s+([\w$]+)/.exec(header)?.[1];
  const label = name === undefined ? 'Repeated calls, part' : `${name}, call`;
  return parts.map((_, i) => `${label} ${i + 1} of ${parts.length}`);
}
