import { isClient } from '../../harness/node/node.ts';
import type { DiagramValue, EntrySpan, LogRow, NodeSummary } from '../../harness/protocol/diagram-adapter.ts';
import type { DiagramEnding, Tally } from './diagram.ts';
import type { DiagramIndex, NodeState } from './diagram-index.ts';

/** The grid has at least `min` index columns, and at most the last `max`. */
const INDEX_COLUMNS = { min: 8, max: 24 };
const TALLY_COLUMNS_MAX = 4;

export type EntryStatus = EntrySpan['status'] | 'unwritten';

export interface GridEntry extends Pick<EntrySpan, 'text' | 'era'> {
  readonly status: EntryStatus;
}

export interface GridRow {
  readonly id: string;
  /** A node that is down shows its disk. */
  readonly isDown: boolean;
  /** One for each of the grid's indexes; undefined where the log has no entry. */
  readonly entries: readonly (GridEntry | undefined)[];
  readonly values: readonly (DiagramValue | undefined)[];
  readonly tallies: readonly (Tally | undefined)[];
  readonly note: string;
  /** The leader's view of this follower. */
  readonly matchIndex: number | undefined;
  readonly nextIndex: number | undefined;
  /** The index at which this log violates a rule, at the end of a failing run. */
  readonly offendingIndex: number | undefined;
}

/** One row per node, under columns for log indexes, for named values and for tallies. */
export interface Grid {
  readonly log: Omit<LogRow, 'spans'> | undefined;
  readonly indexes: readonly number[];
  /** The end of the longest log. */
  readonly lastIndex: number;
  readonly valueNames: readonly string[];
  readonly places: readonly string[];
  readonly rows: readonly GridRow[];
  /** The leader whose matchIndex and nextIndex the rows have. */
  readonly leader: string | undefined;
  /** Whether the nodes store their logs, so that an entry can be unwritten. */
  readonly hasStoredLogs: boolean;
  /** Says how many votes are enough. */
  readonly tallyLegend: string | undefined;
}

export function gridAt(
  index: DiagramIndex,
  row: number,
  chooseIndexes: (lastIndex: number, logs: readonly LogRow[]) => readonly number[] = indexesUpTo,
): Grid {
  const nodes = index.diagram.nodes
    .map(({ id }, node) => {
      const nodeState = index.at(node, row);
      return { id, nodeState, summary: shownSummary(nodeState) };
    })
    .filter(({ id, nodeState }) => !isClient(id) || nodeState.summary?.columns);
  const logs = nodes.flatMap(({ summary }) => summary.log ?? []);
  const lastIndex = Math.max(0, ...logs.map(({ spans }) => spans.at(-1)?.last ?? 0));
  const indexes = logs.length === 0 ? [] : chooseIndexes(lastIndex, logs);
  const valueNames = mergeNames(nodes.map(({ summary }) => Object.keys(summary.columns ?? {})));
  const tallies = nodes.flatMap(({ nodeState }) => nodeState.tallies).sort((a, b) => a.order - b.order);
  // A log shows the outcome of its votes.
  const places = logs.length > 0 ? [] : [...new Set(tallies.map(({ place }) => place))].slice(-TALLY_COLUMNS_MAX);
  const [leader] = nodes
    .filter(({ summary }) => summary.peerNotes ?? summary.peerIndexes)
    .sort((a, b) => (b.nodeState.eraRole?.era ?? 0) - (a.nodeState.eraRole?.era ?? 0));
  const offending = offendingEntryAt(index, row);
  const rows = nodes.map(({ id, nodeState, summary }): GridRow => {
    const isDown = nodeState.condition === 'down';
    const [matchIndex, nextIndex] = (id === leader?.id ? undefined : leader?.summary.peerIndexes?.[id]) ?? [];
    return {
      id,
      matchIndex,
      nextIndex,
      offendingIndex: offending?.node === id ? offending.index : undefined,
      isDown,
      entries: indexes.map((at) => entryAt(summary.log, isDown ? undefined : nodeState.diskSummary?.log, at)),
      values: valueNames.map((name) => summary.columns?.[name]),
      tallies: places.map((place) => nodeState.tallies.find((tally) => tally.place === place)),
      note: isDown
        ? describeDisk(nodeState)
        : ((summary.peerNotes ? undefined : leader?.summary.peerNotes?.[id]) ?? summary.note ?? ''),
    };
  });
  return {
    log: logs[0],
    indexes,
    lastIndex,
    valueNames,
    places,
    rows,
    leader: leader?.summary.peerIndexes && leader.id,
    hasStoredLogs: nodes.some(({ nodeState }) => nodeState.diskSummary?.log),
    tallyLegend: nodes.find(({ summary }) => summary.tallyLegend)?.summary.tallyLegend,
  };
}

/** Keeps each node's order of columns, even if an earlier node lacks some of them. */
function mergeNames(lists: readonly (readonly string[])[]): readonly string[] {
  const merged: string[] = [];
  for (const names of lists)
    for (const [i, name] of names.entries()) {
      const next = merged.findIndex((other) => names.includes(other, i));
      if (!merged.includes(name)) merged.splice(next < 0 ? merged.length : next, 0, name);
    }
  return merged;
}

/** Returns values of which at least one changes whenever the grid does. Most events only restart a timer. */
export function gridInputsAt(index: DiagramIndex, row: number): readonly unknown[] {
  return index.diagram.nodes.flatMap((_, node) => {
    const { condition, eraRole, summary, diskSummary, tallies, state, disk } = index.at(node, row);
    return [condition, eraRole, summary ?? state, diskSummary ?? disk, tallies, offendingEntryAt(index, row)];
  });
}

function offendingEntryAt({ diagram, last }: DiagramIndex, row: number): DiagramEnding['offendingEntry'] {
  return row === last ? diagram.ending?.offendingEntry : undefined;
}

function shownSummary({ condition, summary, diskSummary, state, disk }: NodeState): NodeSummary {
  if (condition === 'down') return diskSummary ?? { columns: disk };
  return summary ?? { columns: state };
}

function describeDisk({ disk }: NodeState): string {
  return Object.keys(disk).length === 0 ? 'down' : 'down, so this is its disk';
}

/** Leaves one free column after the longest log. */
function indexesUpTo(lastIndex: number): readonly number[] {
  const last = Math.max(INDEX_COLUMNS.min, lastIndex + 1);
  const length = Math.min(last, INDEX_COLUMNS.max);
  return Array.from({ length }, (_, i) => last - length + 1 + i);
}

function entryAt(log: LogRow | undefined, diskLog: LogRow | undefined, index: number): GridEntry | undefined {
  const [span, onDisk] = [spanAt(log, index), spanAt(diskLog, index)];
  if (!span) return undefined;
  // Only an entry with an era is one that the disk would store in the same form.
  const isComparable = diskLog !== undefined && span.era !== undefined && (!onDisk || onDisk.era !== undefined);
  const isUnwritten = isComparable && (onDisk?.era !== span.era || onDisk.text !== span.text);
  return { text: span.text, era: span.era, status: isUnwritten ? 'unwritten' : span.status };
}

export function spanAt(log: LogRow | undefined, index: number): EntrySpan | undefined {
  return log?.spans.find(({ first, last }) => first <= index && index <= last);
}
