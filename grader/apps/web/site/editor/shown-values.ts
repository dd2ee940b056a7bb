import { ensureSyntaxTree } from '@codemirror/language';
import { StateEffect, StateField, type EditorState } from '@codemirror/state';
import { spansLine } from '../../../../explain/recorder/statements.ts';
import type { PathRow, PathView } from '../../../../learning/report/views/failure/path-view.ts';

/** The code that a failure's summary shows. */
export interface Excerpt {
  /** The listings of a call and its helpers. */
  readonly parts: readonly PathView[];
  /** All lines of the deciding call or event. */
  readonly wholePath: PathView | null;
}

/** The values that the editor has: those of the last grading's excerpt, or those of one path. */
export interface ShownValues {
  /** It is kept while a path is shown, so that the learner can return to it. */
  readonly excerpt: Excerpt | null;
  readonly shown: 'excerpt' | PathView | null;
  /** The shown path's rows, as `splitPath` groups them. */
  readonly pathParts: readonly (readonly PathRow[])[];
  readonly partIndex: number;
}

export const setExcerpt = StateEffect.define<Excerpt | null>();
export const setPath = StateEffect.define<PathView | null>();
export const setPartIndex = StateEffect.define<number>();

const NOTHING: ShownValues = { excerpt: null, shown: null, pathParts: [], partIndex: 0 };

/** An edit ends the display, because the values came from the earlier code. */
export const shownValues = StateField.define<ShownValues>({
  create: () => NOTHING,
  update: (previous, { effects, docChanged, startState }) => {
    let values = docChanged ? NOTHING : previous;
    for (const effect of effects) {
      if (effect.is(setExcerpt)) values = { ...NOTHING, excerpt: effect.value, shown: effect.value && 'excerpt' };
      if (effect.is(setPath)) values = withPath(values, effect.value, startState);
      if (effect.is(setPartIndex)) values = { ...values, partIndex: effect.value };
    }
    return values;
  },
});

function withPath(values: ShownValues, path: PathView | null, state: EditorState): ShownValues {
  const pathParts = path ? splitPath(path.rows, state) : [];
  // The path starts at its last part that has the excerpt's key line, or else at the first.
  const key = shownKeyRow({ ...values, shown: path });
  const partIndex = pathParts.findLastIndex((rows) => rows.some((row) => spansLine(row, key?.line)));
  return { ...values, shown: path, pathParts, partIndex: Math.max(0, partIndex) };
}

/** Returns the row that must be in view: the marked one, or else the listed call's nearest to the wrong value. */
function keyRowOf({ parts }: Excerpt): PathRow | undefined {
  const rows = parts.flatMap((part) => part.rows);
  return rows.find(({ isMarked }) => isMarked) ?? parts[0]?.rows.toSorted((a, b) => a.rank - b.rank)[0];
}

/** Returns the excerpt's key row, unless the editor shows another call or event than the deciding one. */
export function shownKeyRow({ excerpt, shown }: ShownValues): PathRow | undefined {
  return excerpt && (shown === 'excerpt' || shown?.isDeciding) ? keyRowOf(excerpt) : undefined;
}

export function shownRows({ excerpt, shown, pathParts, partIndex }: ShownValues): readonly PathRow[] {
  return (shown === 'excerpt' ? excerpt?.parts.flatMap(({ rows }) => rows) : pathParts[partIndex]) ?? [];
}

const PARSING_MS_MAX = 500;

/**
 * Splits a path wherever the grader calls a function again, as it does for each entry that an event applies. The editor
 * shows one part at a time, because the values of both calls would stand on the same lines.
 */
function splitPath(rows: readonly PathRow[], state: EditorState): readonly (readonly PathRow[])[] {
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
