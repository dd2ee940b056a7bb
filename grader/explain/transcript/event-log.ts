import type { Milliseconds } from '../../harness/node/node.ts';

/** One line of a failure's log: an event, a call of a row, or a remark. */
export interface LoggedEvent {
  /** The event's virtual time. */
  readonly at?: Milliseconds;
  readonly text: string;
  /** What the event changed. */
  readonly changes?: readonly string[];
  /** Set for a scenario's note about its plan. */
  readonly isRemark?: true;
}

const TIME_WIDTH = 8;

export function timeColumn(at?: Milliseconds): string {
  return `${(at === undefined ? '' : `${at} ms`).padStart(TIME_WIDTH)}  `;
}

/** Whether the log has times. A row's calls have none. */
export function isTimed(log: readonly LoggedEvent[]): boolean {
  return log.some(({ at }) => at !== undefined);
}

/** Renders a log as a time column and an event column, with each event's changes below it. */
export function logLines(log: readonly LoggedEvent[] = []): readonly string[] {
  const column = isTimed(log) ? timeColumn : (): string => '';
  return log.flatMap(({ at, text, changes = [] }) => [
    column(at) + text,
    ...changes.map((change) => `${column()}  ${change}`),
  ]);
}
