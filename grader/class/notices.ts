import type { Warning } from './assign.ts';
import { describeRow, type ClassRow } from './class-rows.ts';
import { groupBy } from './group-by.ts';
import type { Hold } from './holds.ts';

/* Groups repeated messages, for the screen and the page. */

export interface HoldGroup {
  readonly hold: Hold;
  readonly names: readonly string[];
}

export interface WarningGroup {
  readonly text: string;
  /** Empty for a warning about the roster or the whole class. */
  readonly submissions: readonly string[];
}

/** Leaves out the submissions that only wait to be graded. */
export function groupHolds(rows: readonly ClassRow[]): readonly HoldGroup[] {
  const all = rows.flatMap((row) =>
    row.decision.kind === 'held' && !row.isPending ? row.decision.holds.map((hold) => ({ hold, row })) : [],
  );
  return [...groupBy(all, ({ hold }) => [hold.why]).values()].flatMap(([first, ...others]) =>
    first ? { hold: first.hold, names: [first, ...others].map(({ row }) => describeRow(row)) } : [],
  );
}

export function groupWarnings(warnings: readonly Warning[]): readonly WarningGroup[] {
  return [...groupBy(warnings, ({ text }) => [text])].map(([text, same]) => ({
    text,
    submissions: [...new Set(same.flatMap(({ submission }) => submission ?? []))],
  }));
}
