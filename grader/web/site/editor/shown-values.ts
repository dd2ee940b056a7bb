import { StateEffect, StateField, type EditorState } from '@codemirror/state';
import { spansLine } from '../../../harness/localize/path/statements.ts';
import type { PathRow, PathView } from '../../../report/views/path-view.ts';
import { splitPath } from './path-parts.ts';

/** The lines that led to a failure. */
export interface Chain {
  /** One part for each call or event, cause first. */
  readonly parts: readonly PathView[];
  /** All lines of the call or event in which the chain ends. */
  readonly wholePath: PathView | null;
}

/** The values that the editor has: those of the last grading's chain, or those of one path. */
export interface ShownValues {
  /** It is kept while a path is shown, so that the learner can return to it. */
  readonly chain: Chain | null;
  readonly shown: 'chain' | PathView | null;
  /** The shown path's rows, as `splitPath` groups them. */
  readonly pathParts: readonly (readonly PathRow[])[];
  readonly partIndex: number;
}

export const setChain = StateEffect.define<Chain | null>();
export const setPath = StateEffect.define<PathView | null>();
export const setPartIndex = StateEffect.define<number>();

const NOTHING: ShownValues = { chain: null, shown: null, pathParts: [], partIndex: 0 };

/** An edit ends the display, because the values came from the earlier code. */
export const shownValues = StateField.define<ShownValues>({
  create: () => NOTHING,
  update: (previous, { effects, docChanged, startState }) => {
    let values = docChanged ? NOTHING : previous;
    for (const effect of effects) {
      if (effect.is(setChain)) values = { ...NOTHING, chain: effect.value, shown: effect.value && 'chain' };
      if (effect.is(setPath)) values = withPath(values, effect.value, startState);
      if (effect.is(setPartIndex)) values = { ...values, partIndex: effect.value };
    }
    return values;
  },
});

/** Starts at the last part in which the chain's last line ran, or else at the first. */
function withPath(values: ShownValues, path: PathView | null, state: EditorState): ShownValues {
  const pathParts = path ? splitPath(path.rows, state) : [];
  const end = chainEndInPath({ ...values, shown: path });
  const partIndex = pathParts.findLastIndex((rows) => rows.some((row) => spansLine(row, end?.line)));
  return { ...values, shown: path, pathParts, partIndex: Math.max(0, partIndex) };
}

/** Returns the chain's last line, if the shown path has the same lines and values as the one in which the chain ends. */
export function chainEndInPath({ chain, shown }: ShownValues): PathRow | undefined {
  const rows = chain?.wholePath?.rows;
  if (!shown || shown === 'chain' || rows?.length !== shown.rows.length) return undefined;
  const isSame = shown.rows.every(({ line, note }, i) => line === rows[i]?.line && note === rows[i].note);
  return isSame ? chain?.parts.at(-1)?.rows.at(-1) : undefined;
}

export function shownRows({ chain, shown, pathParts, partIndex }: ShownValues): readonly PathRow[] {
  return (shown === 'chain' ? chain?.parts.flatMap(({ rows }) => rows) : pathParts[partIndex]) ?? [];
}
