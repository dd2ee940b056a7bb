import { dirname } from 'node:path';
import { tryParseJson } from '../../../base/try-parse-json.ts';
import { UsageError } from '../../../base/usage-error.ts';
import { isHistoryEvent, type History, type HistoryEvent } from '../cluster/history.ts';

const VERSION = 1;

/** The details of the note that begins each session in a store's history. */
export interface SessionNote {
  /** Such as `task-10`, `task-10 --reference` or `--bin`. */
  readonly program: string;
  readonly nodes: number;
  /** Identifies the learner's code. Absent if it is unknown, as for a `--bin` program. */
  readonly sourceHash?: string;
  /** The servers' files that were changed or removed since the session before. */
  readonly changedFiles?: readonly string[];
}

export interface StoreHistory {
  readonly events: readonly HistoryEvent[];
  readonly sessions: readonly SessionNote[];
  /** The text without the half line that a power failure can leave at the end. */
  readonly wholeLines: string;
}

/** Validates the text of a store's history file. Throws a UsageError if it is damaged or has a newer format. */
export function loadStoreHistory(text: string, file: string): StoreHistory {
  const wholeLines = text.slice(0, text.lastIndexOf('\n') + 1);
  const lines = wholeLines.split('\n').slice(0, -1);
  const events = lines.map((line, index) => {
    const event = tryParseJson(line);
    if (isHistoryEvent(event)) return event;
    throw new UsageError(`Line ${index + 1} of ${file} is damaged. Repair it, or choose another folder with --data.`);
  });
  const sessions = events.filter(
    (event): event is HistoryEvent & SessionNote & { readonly version: unknown } => 'program' in event,
  );
  if (sessions.some(({ version }) => version !== VERSION))
    throw new UsageError(
      `The store in ${dirname(file)} needs a newer workbook. Update this one, or choose another folder with --data.`,
    );
  return { events, sessions, wholeLines };
}

export function noteSession(history: History, note: SessionNote): void {
  history.note('the servers start', { version: VERSION, ...note });
}
