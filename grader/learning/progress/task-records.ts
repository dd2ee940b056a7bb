import { tryParseJson } from '../../base/try-parse-json.ts';
import { isRecord } from '../../harness/kernel/plain.ts';

const VERSION = 1;

/** Entries keyed by task id. */
export type ByTask<T> = Readonly<Record<string, T>>;

/** Parses a document of `.grade/` that has an entry for each task. Returns null if it is damaged. */
export function parseTaskRecords<T>(text: string, isEntry: (value: unknown) => value is T): ByTask<T> | null {
  const value = tryParseJson(text);
  if (!isRecord(value) || value['version'] !== VERSION) return null;
  const { tasks } = value;
  return typeof tasks === 'object' && tasks !== null && Object.values(tasks).every(isEntry)
    ? (tasks as ByTask<T>)
    : null;
}

export function formatTaskRecords<T>(tasks: ByTask<T>): string {
  return `${JSON.stringify({ version: VERSION, tasks }, null, 2)}\n`;
}

/** Looks up a key without finding inherited properties, such as `constructor`. */
export function getOwn<T>(record: Readonly<Record<string, T>> | undefined, key: string): T | undefined {
  return record && Object.hasOwn(record, key) ? record[key] : undefined;
}
