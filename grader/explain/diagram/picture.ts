import { isClient } from '../../harness/node/node.ts';
import type { LogRow, DiagramValue } from '../../harness/protocol/diagram-adapter.ts';
import type { TraceEvent } from '../../harness/trace/events.ts';
import { traceTail, isTail } from '../transcript/trace-tail.ts';
import { DiagramIndex } from './diagram-index.ts';
import { diagramIndexOf } from './excerpt.ts';
import { gridAt, type Grid, type GridEntry, type GridRow, spanAt } from './grid-model.ts';
import type { Tally, DiagramNode } from './diagram.ts';
import { voteOf } from './labels.ts';
import { ValueNames } from './value-names.ts';
import { VoteTallies, formatTally } from './votes.ts';

/** The cluster view's grid at the end of a run, reduced to a small table of text. */
export interface RunPicture {
  /** The first column names the nodes, and the last has remarks. */
  readonly header: readonly string[];
  readonly rows: readonly (readonly string[])[];
  readonly legend: string;
  /** Set if the columns are log indexes, so that a page can draw them. */
  readonly logs?: PictureLogs;
  /** For each row, the values that are lists, such as a log's terms, by their column's name. */
  readonly lists?: readonly Readonly<Record<string, ValueList>>[];
}

/** An ellipsis at its start has no era. */
export type ValueList = readonly { readonly text: string; readonly era?: number }[];

export interface PictureLogs {
  /** The entries of each of the picture's rows; null where a log has none. */
  readonly entries: readonly (readonly (GridEntry | null)[])[];
  /** The protocol's word for a committed entry. */
  readonly committedName: string;
  /** The picture's legend, without the key to its text. */
  readonly legend: string;
}

/** A row of the picture, and the data of its first node. */
interface Row {
  readonly cells: readonly string[];
  readonly node: GridRow;
}

const INDEXES_MAX = 8;
const PLACES_MAX = 2;
/** Of more nodes than this, only those in the story are shown. */
const NODES_MAX = 7;
/** A log without known indexes shows this many of its last entries. */
const CELLS_MAX = 12;

/** Some columns of the picture. */
interface Section {
  readonly header: readonly string[];
  readonly cellsOf: (row: GridRow) => readonly string[];
  readonly legend: readonly string[];
}

/** Draws the nodes after the last event. The votes are those of the `told` events' rounds. */
export function drawPicture(
  events: readonly TraceEvent[],
  told: readonly TraceEvent[],
  names: ValueNames,
): RunPicture | undefined {
  const isTold = (id: string): boolean => told.some((event) => 'node' in event && event.node === id);
  const index = diagramIndexOf(traceTail(events, 1), names);
  const grid = gridAt(index, index.last, indexesAroundDifference);
  const showsLog = grid.log !== undefined && grid.valueNames.length === 0;
  const sections = showsLog ? [logSection(grid)] : [valueSection(grid), voteSection(grid, events, told, names)];
  // Logs say nothing about a story in which no node has one.
  const hasLog = ({ id }: DiagramNode, node: number): boolean =>
    isTold(id) &&
    index.segmentsOf(node, 0, index.last).some(({ nodeState }) => nodeState.summary?.log ?? nodeState.diskSummary?.log);
  if (grid.log && !index.diagram.nodes.some(hasLog)) return undefined;
  const serverCount = grid.rows.filter(({ id }) => !isClient(id)).length;
  // The votes that a test sends for a faulty node are missing from that node's tallies.
  const isFaulty = (id: string): boolean => index.diagram.nodes.some((node) => node.id === id && node.faulty);
  const rows = grid.rows
    .filter(({ id }) => grid.log || !isFaulty(id))
    .filter(({ id }) => isTold(id) || (!isClient(id) && serverCount <= NODES_MAX))
    .map((row): Row => ({
      cells: [row.id, ...sections.flatMap(({ cellsOf }) => cellsOf(row)), remarkOf(index, row)],
      node: row,
    }));
  const header = [
    grid.valueNames.length === 0 && grid.indexes.length > 0 ? (grid.log?.unit ?? '') : '',
    ...sections.flatMap((one) => one.header),
    '',
  ];
  const isUsed = (_: string, i: number): boolean =>
    showsLog || i === header.length - 1 || rows.some(({ cells }) => cells[i] !== '' && cells[i] !== '–');
  const shown = mergeEqualRows(
    rows
      .map((row) => ({ ...row, cells: row.cells.filter(isUsed) }))
      .filter(({ cells }) => grid.log || cells.slice(1, -1).some(Boolean)),
  );
  // A picture shows how nodes differ.
  if (shown.length < 2) return undefined;
  const lists = shown.map(({ node }) => listsOf(grid, node));
  return {
    header: header.filter(isUsed),
    rows: shown.map(({ cells }) => cells),
    legend: sections.flatMap(({ legend }) => legend).join(' '),
    ...(showsLog && grid.indexes.length > 0 && { logs: logsOf(grid, shown) }),
    ...(lists.some((list) => Object.keys(list).length > 0) && { lists }),
  };
}

function logsOf(grid: Grid, rows: readonly Row[]): PictureLogs {
  return {
    entries: rows.map(({ node }) => node.entries.map((entry) => entry ?? null)),
    committedName: grid.log?.committedName ?? 'committed',
    legend: [grid.log?.legend ?? '', ...describeRest(grid)].join(' '),
  };
}

function listsOf({ valueNames }: Grid, { values }: GridRow): Readonly<Record<string, ValueList>> {
  return Object.fromEntries(
    values.flatMap((value, i) => (typeof value === 'object' ? [[valueNames[i] ?? '', lastCells(value)]] : [])),
  );
}

function lastCells(list: ValueList): ValueList {
  return list.length > CELLS_MAX ? [{ text: '…' }, ...list.slice(-CELLS_MAX)] : list;
}

function describeRest({ indexes, lastIndex }: Grid): readonly string[] {
  return (indexes.at(-1) ?? 0) < lastIndex ? [`The longest log ends at ${lastIndex}.`] : [];
}

/** Chooses the last indexes, or those from just before the first at which two logs conflict or one has a gap. */
function indexesAroundDifference(lastIndex: number, logs: readonly LogRow[]): readonly number[] {
  const isNotable = (at: number): boolean => {
    const spans = logs.filter((log) => (log.spans.at(-1)?.last ?? 0) >= at).map((log) => spanAt(log, at));
    const texts = spans.flatMap((span) => span?.text || []);
    const isOvertaken = (log: LogRow): boolean =>
      spanAt(log, at)?.status === 'uncommitted' && spanAt(log, at + 1)?.status === 'committed';
    return spans.includes(undefined) || new Set(texts).size > 1 || logs.some(isOvertaken);
  };
  const edges = logs.flatMap(({ spans }) => spans.flatMap(({ first }) => [first - 1, first])).filter((at) => at > 0);
  const first = Math.max(1, Math.min(lastIndex - INDEXES_MAX + 1, ...edges.filter(isNotable).map((at) => at - 1)));
  return Array.from({ length: Math.min(INDEXES_MAX, lastIndex) }, (_, i) => first + i);
}

function logSection(grid: Grid): Section {
  const { log, indexes, rows } = grid;
  const statuses = new Set(rows.flatMap(({ entries }) => entries.map((entry) => entry?.status)));
  const meanings = {
    committed: `[ ] ${log?.committedName}`,
    unwritten: '* not on disk',
    snapshot: '~ in a snapshot',
    omitted: '? not shown',
  };
  const key = Object.entries(meanings).flatMap(([status, meaning]) =>
    statuses.has(status as GridEntry['status']) ? meaning : [],
  );
  const rest = describeRest(grid);
  return {
    header: indexes.map((at) => ` ${at}`),
    cellsOf: ({ entries }) => entries.map(formatEntry),
    legend: indexes.length === 0 ? [] : [log?.legend ?? '', ...(key.length > 0 ? [`${key.join(', ')}.`] : []), ...rest],
  };
}

function formatEntry(entry: GridEntry | undefined): string {
  if (!entry) return '';
  const { text, status } = entry;
  return { committed: `[${text}]`, uncommitted: ` ${text}`, unwritten: ` ${text}*`, snapshot: ' ~', omitted: ' ?' }[
    status
  ];
}

function valueSection({ valueNames, places }: Grid): Section {
  const format = (value: DiagramValue = ''): string =>
    typeof value === 'string'
      ? value
      : lastCells(value)
          .map(({ text }) => text)
          .join(' ');
  // A node without a summary lists its tallies among its values.
  const isValue = (_: unknown, i: number): boolean => !places.includes(valueNames[i] ?? '');
  return {
    header: valueNames.filter(isValue),
    cellsOf: ({ values }) => values.filter(isValue).map(format),
    legend: [],
  };
}

function voteSection(
  { tallyLegend }: Grid,
  events: readonly TraceEvent[],
  told: readonly TraceEvent[],
  { nameOf }: ValueNames,
): Section {
  const latestFirst = told.flatMap((event) => voteOf(event, nameOf)?.place ?? []).reverse();
  // The tail of a run may lack some of the votes.
  const places = isTail(events) ? [] : [...new Set(latestFirst)].slice(0, PLACES_MAX).reverse();
  const tallies = new VoteTallies();
  for (const event of places.length === 0 ? [] : events) {
    const vote = voteOf(event, nameOf);
    if (vote && 'node' in event && places.includes(vote.place)) tallies.record(event.node, vote);
    if (event.kind === 'crash') tallies.forget(event.node);
  }
  const sinceRestart = events.some(({ kind }) => kind === 'restart') ? ', since any restart' : '';
  const format = (tally: Tally | undefined): string => (tally ? formatTally(tally) : '');
  return {
    header: places,
    cellsOf: ({ id }) => places.map((place) => format(tallies.latest(id).find((tally) => tally.place === place))),
    legend:
      places.length > 0 && tallyLegend !== undefined ? [`Votes that each has seen${sinceRestart}.`, tallyLegend] : [],
  };
}

function remarkOf(index: DiagramIndex, { id, isDown, note }: GridRow): string {
  const column = index.diagram.nodes.findIndex((node) => node.id === id);
  const { eraRole, condition, summary } = index.at(column, index.last);
  if (isDown) return note;
  const remarks = [
    index.diagram.nodes[column]?.faulty !== undefined && 'faulty',
    condition === 'paused' && condition,
    summary?.log ? eraRole?.text : eraRole?.role === 'leads' && summary?.role,
    summary?.keyNote,
  ];
  return remarks.filter(Boolean).join(', ');
}

/** Gives nodes that look alike one row. */
function mergeEqualRows(rows: readonly Row[]): readonly Row[] {
  const merged = new Map<string, Row>();
  for (const { cells, node } of rows) {
    const [id = '', ...rest] = cells;
    const key = JSON.stringify(rest);
    const first = merged.get(key);
    merged.set(key, { cells: [`${first?.cells[0] ?? ''} ${id}`.trim(), ...rest], node: first?.node ?? node });
  }
  return [...merged.values()];
}
