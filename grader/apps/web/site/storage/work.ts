import { tryParseJson } from '../../../../base/try-parse-json.ts';
import { isRecord } from '../../../../harness/kernel/plain.ts';
import type { TaskProgress } from '../../../../grading/results/model.ts';
import type { Records } from '../../../../learning/study/records.ts';

/** What a download contains and an import adds. */
export interface Work {
  readonly files: readonly TaskFile[];
  readonly versions: readonly Version[];
  readonly records: Records;
  /** The text of stored records that could not be read. */
  readonly damaged?: readonly string[];
}

/** A learner's file. The record has the file's name, because a later deployment of the site may lack the task. */
export interface TaskFile {
  readonly task: string;
  readonly file: string;
  readonly text: string;
}

/** Why a text was kept. `history-panel.ts` describes each reason. */
const VERSION_REASONS = [
  'graded',
  'reset',
  'restore',
  'import',
  'conflict',
  'backup',
  'deletion',
  'periodic',
  'recovered',
] as const;

/** An earlier text of a task's file. Identical texts are one version. */
export interface Version extends TaskFile {
  readonly reason: (typeof VERSION_REASONS)[number];
  /** ISO 8601 in UTC. */
  readonly savedAt: string;
  /** From the text's last conclusive grading. */
  readonly score?: { readonly points: number; readonly maxPoints: number } & Pick<TaskProgress, 'step'>;
}

export function isVersion(value: unknown): value is Version {
  if (!isRecord(value)) return false;
  const { task, file, text, reason, savedAt, score } = value;
  return (
    [task, file, text].every((field) => typeof field === 'string') &&
    VERSION_REASONS.some((one) => one === reason) &&
    typeof savedAt === 'string' &&
    !Number.isNaN(Date.parse(savedAt)) &&
    (score === undefined ||
      (isRecord(score) && Number.isFinite(score['points']) && Number.isFinite(score['maxPoints'])))
  );
}

/** Returns the value of a JSON text if it passes the check; otherwise null. */
export function parseChecked<T>(text: string, isValid: (value: unknown) => value is T): T | null {
  const value = tryParseJson(text);
  return isValid(value) ? value : null;
}
