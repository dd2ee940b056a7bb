import { isRecord } from '../../../../harness/kernel/plain.ts';

/** The stored form of a task's current text. Records are ordered by their edits, never by a clock. */
export interface SourceRecord {
  readonly file: string;
  /** Null after a reset, so that the task gets the starter of whichever deployment is current. */
  readonly text: string | null;
  /** The latest edit of each page that this text builds on, oldest first. The last one produced the text. */
  readonly edits: readonly Edit[];
}

type Edit = readonly [page: string, number: number];

/** Whether `record` is `base`, or was edited from it. */
export function buildsOn(record: SourceRecord | undefined, base: SourceRecord): boolean {
  const [page, number = 0] = base.edits.at(-1) ?? [];
  return record?.edits.some(([writer, latest]) => writer === page && latest >= number) ?? false;
}

export function isSourceRecord(value: unknown): value is SourceRecord {
  if (!isRecord(value)) return false;
  const { file, text, edits } = value;
  return (
    typeof file === 'string' &&
    (text === null || typeof text === 'string') &&
    Array.isArray(edits) &&
    edits.length > 0 &&
    edits.every((edit) => Array.isArray(edit) && typeof edit[0] === 'string' && typeof edit[1] === 'number')
  );
}
