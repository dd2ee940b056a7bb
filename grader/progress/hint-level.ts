import * as v from 'valibot';
import { integerFrom, typeGuard } from '../support/schema.ts';

/** Each mistake has three hints: a question, the rule and the fix. */
export const HINT_LEVELS = 3;

/** A task's entry in `.grade/hints.json`. */
export interface HintRecord {
  /** The id of the hint sequence. */
  readonly mistake: string;
  /** The level shown last, from 1. It is `HINT_LEVELS + 1` once the learner asks for more after the last hint. */
  readonly step: number;
}

/** A different mistake than last time restarts at level 1. */
export function nextLevel(record: HintRecord | undefined, mistake: string): number {
  return record?.mistake === mistake ? Math.min(record.step + 1, HINT_LEVELS + 1) : 1;
}

export const isHintRecord = typeGuard<HintRecord>(v.object({ mistake: v.string(), step: integerFrom(1) }));
