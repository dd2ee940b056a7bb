import { StateEffect, StateField } from '@codemirror/state';
import type { PathRow, PathView } from '../../../report/views/path-view.ts';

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
}

export const setChain = StateEffect.define<Chain | null>();
export const setPath = StateEffect.define<PathView | null>();

const NOTHING: ShownValues = { chain: null, shown: null };

/** An edit ends the display, because the values came from the earlier code. */
export const shownValues = StateField.define<ShownValues>({
  create: () => NOTHING,
  update: (previous, { effects, docChanged }) => {
    let values = docChanged ? NOTHING : previous;
    for (const effect of effects) {
      if (effect.is(setChain)) values = { chain: effect.value, shown: effect.value && 'chain' };
      if (effect.is(setPath)) values = { ...values, shown: effect.value };
    }
    return values;
  },
});

export function shownRows({ chain, shown }: ShownValues): readonly PathRow[] {
  return (shown === 'chain' ? chain?.parts.flatMap(({ rows }) => rows) : shown?.rows) ?? [];
}
