import type { Milliseconds, NodeId } from '../../harness/node/node.ts';

/**
 * A failure's run, as its significant events in order. A row's log has its state and calls instead. The detailed report
 * lists the entries with a text, changes, prints or a gap, and the short report tells those with a `story`. Renderers
 * make the rows and columns.
 */
export type EventLog = readonly LoggedEvent[];

export interface LoggedEvent {
  /** The event's index in the whole trace. */
  readonly position?: number;
  /** The event's virtual time. */
  readonly at?: Milliseconds;
  /** Absent if only the event's changes matter, as for a heartbeat, or if only the story has the event. */
  readonly text?: string;
  /** What the event changed. */
  readonly changes?: readonly string[];
  readonly prints?: readonly string[];
  /** Set for a scenario's note about its plan. */
  readonly isRemark?: true;
  /** Set if the entry stands for omitted events. */
  readonly gap?: Gap;
  /** Set if it is one of the few events that explain the failure. */
  readonly story?: KeyEvent;
}

/** Where events are omitted: before the `first` listed one, or before the run's `last` ones. `nodes` limits the last ones to those nodes' events. */
export type Gap = { readonly before: 'first' } | { readonly before: 'last'; readonly nodes?: readonly NodeId[] };

/** How the story tells an event. */
export interface KeyEvent {
  /** The event's number in reports, if it has one. */
  readonly number?: number;
  /** Set if the event is a completed step of this node. */
  readonly node?: NodeId;
  readonly sentence: string;
  /** The fields and prints that the sentence leaves out. */
  readonly details: readonly string[];
  /** Facts that the fields don't show, such as who has a value now, or that a message is a duplicate. */
  readonly notes: readonly string[];
}

type ToldEvent = Required<Pick<LoggedEvent, 'position' | 'at' | 'story'>>;

/** Replaces the log's story. Events that the log lacks are inserted by their positions. */
export function withStory(log: EventLog, told: readonly ToldEvent[]): EventLog {
  const rest = log.map(({ story: _, ...event }) => event).filter((event) => rowsOfEvent(event).length > 0);
  const merged: LoggedEvent[] = [];
  for (const event of told) {
    const { position, at } = event;
    const earlierCount = rest.findLastIndex((other) => (other.position ?? Infinity) <= position) + 1;
    merged.push(...rest.splice(0, earlierCount));
    const last = merged.at(-1);
    // A rerun may have taken another course, so the time must match too.
    const isListed = last?.position === position && last.at === at && !last.story;
    merged.push(isListed ? { ...merged.pop(), ...event } : event);
  }
  return [...merged, ...rest];
}

/** Returns the events that the story tells, in order. */
export function keyEventsIn(log: EventLog = []): readonly (KeyEvent & Pick<LoggedEvent, 'at'>)[] {
  return log.flatMap(({ at, story }) => (story ? { ...story, ...(at !== undefined && { at }) } : []));
}

/** A row of the detailed report. Only an event's first row has the time. */
export interface LogRow extends Pick<LoggedEvent, 'at' | 'changes' | 'isRemark'> {
  readonly text: string;
}

export function logRows(log: EventLog = []): readonly LogRow[] {
  return log.flatMap(rowsOfEvent);
}

const CHANGE_INDENT = '  ';

function rowsOfEvent({ at, text, changes = [], prints = [], isRemark, gap }: LoggedEvent): readonly LogRow[] {
  if (gap) return [{ text: `… ${describeGap(gap)}` }];
  // Without a text, the first change takes its place.
  const [first, ...others] =
    text === undefined ? changes.map((change, i) => (i === 0 ? CHANGE_INDENT + change : change)) : [text, ...changes];
  const own: readonly LogRow[] =
    first === undefined
      ? []
      : [{ text: first, ...(others.length > 0 && { changes: others }), ...(isRemark && { isRemark }) }];
  return [...own, ...prints.map((line) => ({ text: line }))].map((row, i) =>
    i === 0 && at !== undefined ? { at, ...row } : row,
  );
}

function describeGap(gap: Gap): string {
  if (gap.before === 'first') return 'earlier events';
  return `the last events ${gap.nodes ? `of ${gap.nodes.join(' and ')}` : 'in full'}`;
}

const TIME_WIDTH = 8;

export function timeColumn(at?: Milliseconds): string {
  return `${(at === undefined ? '' : `${at} ms`).padStart(TIME_WIDTH)}  `;
}

/** Whether the rows have times. A table row's calls have none. */
export function isTimed(rows: readonly LogRow[]): boolean {
  return rows.some(({ at }) => at !== undefined);
}

/** Renders a log as a time column and an event column, with each event's changes below it. */
export function logLines(log: EventLog = []): readonly string[] {
  const rows = logRows(log);
  const column = isTimed(rows) ? timeColumn : (): string => '';
  return rows.flatMap(({ at, text, changes = [] }) => [
    column(at) + text,
    ...changes.map((change) => column() + CHANGE_INDENT + change),
  ]);
}
