/** One event of a failure's `schedule`, and what it changed. */
export interface ScheduleEntry {
  /** Virtual time, such as `11 ms`, or empty. */
  readonly at: string;
  readonly text: string;
  readonly changes: readonly string[];
  /** Whether this is a narrative note from the test scenario rather than an event. */
  readonly isRemark: boolean;
}

/** Stored results have this width, so it can't change. */
const TIME_WIDTH = 8;
const TIMED = /^ *(\d+ ms) {2}(.*)$/s;

export function timeColumn(at = ''): string {
  return `${at.padStart(TIME_WIDTH)}  `;
}

/** Parses schedule lines. Each event has a time column, and its state changes are indented below it. */
export function parseSchedule(lines: readonly string[]): readonly ScheduleEntry[] {
  const blank = timeColumn();
  const entries: (ScheduleEntry & { readonly changes: string[] })[] = [];
  for (const line of lines) {
    const [, at = '', timed] = TIMED.exec(line) ?? [];
    const text = timed ?? (line.startsWith(blank) ? line.slice(blank.length) : line);
    const last = entries.at(-1);
    if (last && at === '' && text !== line && text.startsWith('  ')) last.changes.push(text.slice(2));
    else entries.push({ at, text, changes: [], isRemark: text.startsWith('— ') });
  }
  return entries;
}
