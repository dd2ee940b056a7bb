import * as v from 'valibot';
import { integerFrom, typeGuard } from '../../base/schema.ts';
import { tryParseJson } from '../../base/try-parse-json.ts';
import { parseTaskRecords, type ByTask } from './task-records.ts';

const HINTS_MAX = 3;
/** How many of a task's earlier failures keep their level. */
const EARLIER_MAX = 50;
const NO_MISTAKE = 'undiagnosed';

/** How far the hints for one failure were taken. */
interface HintLevel {
  /** The id of the hint sequence. A migrated level has only the mistake's id, and matches every sequence for it. */
  readonly mistake: string;
  /** The level shown last, from 1. It exceeds the number of hints once the learner asks for more after the last one. */
  readonly step: number;
}

/** A task's entry in `.grade/hints.json`: the level of the failure that got the latest hint. */
export interface HintRecord extends HintLevel {
  /** The levels of the task's other failures, the most recent first. */
  readonly earlier?: readonly HintLevel[];
}

/** The id of a hint sequence starts with the id of its mistake. `details` tell apart the failures with the same mistake. */
export function hintSequenceId(mistake: string | undefined, details: readonly unknown[]): string {
  return `${mistake ?? NO_MISTAKE} ${JSON.stringify(details)}`;
}

/** A type error in the written functions starts a new sequence, so that it is shown before the walkthrough. */
export function unwrittenStepSequenceId(step: number, typeErrorCount: number): string {
  return JSON.stringify(['not-written', step, typeErrorCount]);
}

/** Returns the level that was shown last for this failure, or 0. */
export function shownLevel(record: HintRecord | undefined, mistake: string): number {
  return levelsOf(record).find((level) => isLevelOf(level, mistake))?.step ?? 0;
}

/** Advances this failure's level, which the result has as its `step`. A new failure starts at level 1. */
export function withNextLevel(record: HintRecord | undefined, mistake: string): HintRecord {
  const step = Math.min(shownLevel(record, mistake) + 1, HINTS_MAX + 1);
  const earlier = levelsOf(record).filter((level) => !isLevelOf(level, mistake));
  return { mistake, step, ...(earlier.length > 0 && { earlier: earlier.slice(0, EARLIER_MAX) }) };
}

function levelsOf(record: HintRecord | undefined): readonly HintLevel[] {
  if (!record) return [];
  const { earlier = [], ...latest } = record;
  return [latest, ...earlier];
}

function isLevelOf(level: HintLevel, mistake: string): boolean {
  return level.mistake === mistake || mistake.startsWith(`${level.mistake} `);
}

const LEVEL_FIELDS = { mistake: v.string(), step: integerFrom(1) };
const isHintRecord = typeGuard<HintRecord>(
  v.object({ ...LEVEL_FIELDS, earlier: v.exactOptional(v.array(v.object(LEVEL_FIELDS))) }),
);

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
