import { join } from 'node:path';
import { openTaskStore, toSaveFailure } from './task-store.ts';

/** Each mistake has three hints: a question, the rule and the fix. */
export const HINT_LEVELS = 3;

/** A task's entry in `.grade/hints.json`. */
interface HintRecord {
  /** The id of the hint sequence. */
  readonly mistake: string;
  /** The level shown last, from 1. It is `HINT_LEVELS + 1` once the learner asks for more after the last hint. */
  readonly step: number;
}

export interface HintAdvance {
  readonly step: number;
  /** A warning if the level could not be saved; otherwise null. */
  readonly saveWarning: string | null;
}

/** Advances and saves a task's hint level. A different mistake than last time restarts at level 1. */
export async function advanceHintLevel(root: string, task: string, mistake: string): Promise<HintAdvance> {
  const file = join(root, '.grade', 'hints.json');
  const store = openTaskStore(file, isHintRecord);
  let step = 1;
  try {
    await store.update((records) => {
      step = nextLevel(records[task], mistake);
      return { ...records, [task]: { mistake, step } };
    });
    return { step, saveWarning: null };
  } catch (error) {
    step = nextLevel((await store.read())[task], mistake);
    return {
      step,
      saveWarning: toSaveFailure('The next call repeats this hint (--all shows them all)', file, error).sentence,
    };
  }
}

function nextLevel(record: HintRecord | undefined, mistake: string): number {
  return record?.mistake === mistake ? Math.min(record.step + 1, HINT_LEVELS + 1) : 1;
}

function isHintRecord(value: unknown): value is HintRecord {
  const { mistake, step } = (value ?? {}) as { mistake?: unknown; step?: unknown };
  return typeof mistake === 'string' && Number.isInteger(step) && (step as number) >= 1;
}
