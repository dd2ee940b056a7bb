import * as v from 'valibot';
import { integerFrom, typeGuard } from '../../base/schema.ts';
import { tryParseJson } from '../../base/try-parse-json.ts';
import { parseTaskRecords, type ByTask } from './task-records.ts';

const HINTS_MAX = 3;
const NO_MISTAKE = 'undiagnosed';

/** A task's entry in `.grade/hints.json`. */
export interface HintRecord {
  /** The id of the hint sequence. A migrated record has only the mistake's id, and matches every sequence for it. */
  readonly mistake: string;
  /** The level shown last, from 1. It exceeds the number of hints once the learner asks for more after the last one. */
  readonly step: number;
}

/** The id of a hint sequence starts with the id of its mistake. `details` tell apart the failures with the same mistake. */
export function hintSequenceId(mistake: string | undefined, details: readonly unknown[]): string {
  return `${mistake ?? NO_MISTAKE} ${JSON.stringify(details)}`;
}

/** Returns the level that was shown last for this failure, or 0. */
export function shownLevel(record: HintRecord | undefined, mistake: string): number {
  return record && (record.mistake === mistake || mistake.startsWith(`${record.mistake} `)) ? record.step : 0;
}

/** A different failure than last time restarts at level 1. */
export function nextLevel(record: HintRecord | undefined, mistake: string): number {
  return Math.min(shownLevel(record, mistake) + 1, HINTS_MAX + 1);
}

const isHintRecord = typeGuard<HintRecord>(v.object({ mistake: v.string(), step: integerFrom(1) }));

/** Migrates and validates the text of `.grade/hints.json`. Returns null if it is damaged. */
export function loadHintRecords(text: string): ByTask<HintRecord> | null {
  const records = parseTaskRecords(text, isHintRecord);
  return records && Object.fromEntries(Object.entries(records).map(([task, one]) => [task, migrateHintRecord(one)]));
}

/**
 * Up to release 1.4.0, an id is a JSON array that quotes test names, which have changed since. Only its mistake is kept.
 * That is the first item, or in the nested form the first item of the second.
 */
function migrateHintRecord(record: HintRecord): HintRecord {
  const id = tryParseJson(record.mistake);
  if (!Array.isArray(id) || id[0] === 'not-written') return record;
  const [mistake] = (Array.isArray(id[1]) ? id[1] : id) as readonly unknown[];
  return { ...record, mistake: typeof mistake === 'string' ? mistake : NO_MISTAKE };
}
