import { isInside, type ExecutionGraph, type Step } from '../chain/execution-graph.ts';
import type { ReachedLink } from '../chain/link.ts';
import { createsOnDemand } from '../chain/follow-links.ts';
import { replaces, stateInputsOf } from '../chain/inputs-of.ts';
import { overlaps, type StatePath } from '../recorder/state-paths.ts';
import type { Leftover } from '../recorder/turns.ts';
import type { PlaceSearch } from './find-place.ts';

/*
 * Correct code that reads a bad value fails too. No trial says which value is bad, so these functions find the last
 * writes of the values that are nearest to the failure. Listing one blames nothing.
 */

/** A value that is read further from the wrong one than this rarely decides it. */
const DISTANCE_MAX = 4;
/** How many values are traced to their writes. Supplied code may have written some. */
const READS_MAX = 4;
const LEFTOVERS_MAX = 2;

/** A read of the state on which a failure depends. */
interface Read {
  readonly reader: ReachedLink;
  readonly path: StatePath;
  readonly leftover?: Leftover;
}

export interface FoundWrite extends Read {
  readonly step: Step;
  /** The change that it made. */
  readonly note: string;
  /** The graph that has `step`. The reader's may lack that turn. */
  readonly graph: ExecutionGraph;
}

/** Returns the writes on which a call's wrong outcome rests: one of an earlier era, and then the nearest first. */
export function writesBefore(
  graph: ExecutionGraph,
  entry: Step,
  links: readonly ReachedLink[],
  search: PlaceSearch,
): Promise<readonly FoundWrite[]> {
  const near = links.filter(
    ({ step, distance, isOutcome }) => isInside(step, entry) && distance <= DISTANCE_MAX && !isOutcome,
  );
  // In a trial, the reference has coped with what earlier calls left in the protocol's own fields.
  const isCleared = ({ path, reader }: Read): boolean =>
    search.failure.cause !== undefined && !search.states.isPrivate(path, reader.step.turn);
  const isFromCall = (read: Read): boolean => {
    const write = graph.writesOf(entry.node, read.path, read.reader.step.index)[0];
    return write !== undefined && isInside(write.step, entry);
  };
  const reads = readsOf(near, search).filter((read) => !isCleared(read) || isFromCall(read));
  const [leftover] = leftoversAmong(graph, reads, search);
  return resolve(graph, [...(leftover ? [leftover] : []), ...reads.slice(0, READS_MAX)], search);
}

/** For a run without a place: returns the writes of an earlier era on which the failure depends. */
export function leftoverWrites(
  graph: ExecutionGraph,
  links: readonly ReachedLink[],
  search: PlaceSearch,
): Promise<readonly FoundWrite[]> {
  return resolve(graph, leftoversAmong(graph, readsOf(links, search), search).slice(0, LEFTOVERS_MAX), search);
}

/**
 * For a call whose failure shows later: returns its write on which the failure's `links` depend most directly, or else
 * the one of private data that was tested last.
 */
export function writeReadLater(
  graph: ExecutionGraph,
  entry: Step,
  links: readonly ReachedLink[],
  search: PlaceSearch,
): FoundWrite | undefined {
  const changes = graph.stepsInside(entry).flatMap((step) => step.changes);
  const isLater = (step: Step): boolean =>
    step.node === entry.node && step.index > entry.index && step.turn <= search.lastTurn && !isInside(step, entry);
  const tests = graph.steps.filter((step) => step.statement.kind === 'condition' && isLater(step));
  const tested = readsOf(
    tests.toReversed().map((step) => ({ step, distance: 0 })),
    search,
  ).filter(({ path, reader }) => search.states.isPrivate(path, reader.step.turn));
  return [
    ...readsOf(
      links.filter(({ step }) => isLater(step)),
      search,
    ),
    ...tested,
  ]
    .values()
    .filter(({ path }) => changes.some((change) => overlaps(change.path, path)))
    .map((read) => lastWriteIn(graph, read, ({ index }) => index < read.reader.step.index))
    .find((write) => write && isInside(write.step, entry));
}

function readsOf(links: readonly ReachedLink[], { states }: PlaceSearch): readonly Read[] {
  const reads = links.flatMap((reader) =>
    stateInputsOf(reader).map(({ path, fields }) => ({ reader, path: states.narrow(path, fields, reader.step.turn) })),
  );
  const keyOf = ({ reader: { step }, path }: Read): string => JSON.stringify([step.turn, step.call, path]);
  return [...Map.groupBy(reads, keyOf).values()].flatMap(([first]) => first ?? []);
}

function leftoversAmong(graph: ExecutionGraph, reads: readonly Read[], { states }: PlaceSearch): readonly Read[] {
  const found = reads.flatMap((read): Read | [] => {
    const { turn, index, node } = read.reader.step;
    const earlier = graph.steps.slice(0, index).filter((step) => step.node === node);
    const changed = earlier.flatMap((step) =>
      step.turn === turn ? step.changes.map(({ path }) => path[0] ?? '') : [],
    );
    const leftover = states.leftoverAt(read.path, turn, changed);
    if (!leftover) return [];
    const isRenewed = earlier.some(
      (step) =>
        replaces(step, leftover.path) && (step.turn === turn || states.eraAfter(step.turn) === leftover.currentEra),
    );
    return isRenewed ? [] : { ...read, path: leftover.path, leftover };
  });
  return found.filter(({ path }, i) => found.findIndex((other) => path.join() === other.path.join()) === i);
}

/** Finds each read's write. One more rerun records the turns that the graph lacks. */
async function resolve(
  graph: ExecutionGraph,
  reads: readonly Read[],
  { states, graphWith }: PlaceSearch,
): Promise<readonly FoundWrite[]> {
  const sought = reads.map((read) => {
    const { turn, index } = read.reader.step;
    const write = read.leftover
      ? undefined
      : lastWriteIn(graph, read, (step) => step.turn === turn && step.index < index);
    return { read, write, turn: write ? undefined : (read.leftover?.turn ?? states.lastChangeOf(read.path, turn)) };
  });
  const isRecorded = (turn: number): boolean => graph.steps.some((step) => step.turn === turn);
  const missing = sought.flatMap(({ turn }) => (turn === undefined || isRecorded(turn) ? [] : turn));
  const extended = missing.length > 0 ? await graphWith(missing) : graph;
  return sought.flatMap(({ read, write, turn }) => {
    if (turn === undefined) return write ?? [];
    // An example's call that the next one interrupts has no states of its own.
    const isThen = (step: Step): boolean => step.turn === turn || step.turn === turn - 1;
    return lastWriteIn(isRecorded(turn) ? graph : extended, read, isThen) ?? [];
  });
}

function lastWriteIn(graph: ExecutionGraph, read: Read, isAllowed: (step: Step) => boolean): FoundWrite | undefined {
  const writes = graph
    .writesOf(read.reader.step.node, read.path, graph.steps.length)
    .filter(({ step }) => isAllowed(step));
  // `??=` often only creates a collection, which another line then fills.
  const write = writes.find(({ step }) => step.statement.expression?.operator !== '??=') ?? writes[0];
  return write && !createsOnDemand(write.step.statement)
    ? { ...read, graph, step: write.step, note: write.change.text }
    : undefined;
}
