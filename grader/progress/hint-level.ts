import * as v from 'valibot';
import { integerFrom, typeGuard } from '../support/schema.ts';
import { REWORDED_TESTS } from '../workbook/reworded-tests.ts';
import { getOwn } from './task-records.ts';

const HINTS_MAX = 3;

/** A task's entry in `.grade/hints.json`. */
export interface HintRecord {
  /** The id of the hint sequence. */
  readonly mistake: string;
  /** The level shown last, from 1. It exceeds the number of hints once the learner asks for more after the last one. */
  readonly step: number;
}

/** Returns the level that was shown last for this failure, or 0. */
export function shownLevel(task: string, record: HintRecord | undefined, mistake: string): number {
  return record && withCurrentTestName(task, record.mistake) === mistake ? record.step : 0;
}

/** A stored id quotes the failing test's name, which may since have been reworded. */
function withCurrentTestName(task: string, id: string): string {
  const names = getOwn(REWORDED_TESTS, task);
  return id.replaceAll(/(?<=")[^"\\]+(?=\\?")/g, (text) => getOwn(names, text) ?? text);
}

/** A different failure than last time restarts at level 1. */
export function nextLevel(task: string, record: HintRecord | undefined, mistake: string): number {
  return Math.min(shownLevel(task, record, mistake) + 1, HINTS_MAX + 1);
}

export const isHintRecord = typeGuard<HintRecord>(v.object({ mistake: v.string(), step: integerFrom(1) }));
