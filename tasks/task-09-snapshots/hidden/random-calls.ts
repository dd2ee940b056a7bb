// Random histories, and the states of servers that have stored or applied a part of one.

import { drawCounter, drawList, drawStoredValue, oddKeys, type Random } from '#harness/suite';
import type { Index, LogEntry, Plain, RaftState, Term } from '#tasks/task-09-snapshots';
import type { History } from './calls.ts';

/** A history whose entries up to `base` were discarded long ago, so that indices can be large. */
export interface DrawnHistory extends History {
  readonly base: Index;
  /** At least the term of every entry. */
  readonly currentTerm: Term;
}

/**
 * Ways to represent a state machine or its sessions. A correct solution of task 4 or task 7 could choose any of them.
 */
const stateShapes: readonly ((fields: [string, Plain][]) => Record<string, Plain>)[] = [
  (fields) => Object.fromEntries(fields),
  (fields) => ({ values: new Map(fields) }),
  (fields) => ({ pairs: fields, keys: new Set(fields.map(([key]) => key)) }),
  (fields) => ({ shards: [new Map(fields.map((field, i) => [i, new Map([field])]))] }),
];

/**
 * Draws a state for each index. Keys appear and disappear, which catches code that merges a snapshot into the state
 * instead of replacing the state.
 */
function drawStates(random: Random, keys: readonly string[]): (index: Index) => Record<string, Plain> {
  const shape = random.pick(stateShapes);
  const values = [drawStoredValue(random), drawStoredValue(random), null];
  return (index) =>
    shape(
      keys.flatMap((key, i): [string, Plain][] =>
        index === 0 || (index + i) % 4 === 0 ? [] : [[key, i === 0 ? index : values[(index + i) % values.length]]],
      ),
    );
}

export function drawHistory(random: Random): DrawnHistory {
  const base = random.pick([0, 0, 0, 7, 70, 970, 2 ** 31 - 30]);
  const firstTerm = drawCounter(random, 1);
  const termStarts = drawList(random, 8, () => base + random.between(1, 50));
  // Terms rise in steps of two. The unused terms in between are available for conflicting entries.
  const termOf = (index: Index): Term =>
    index === 0 ? 0 : firstTerm + 2 * termStarts.filter((at) => at <= index).length;
  const entryAt = (index: Index): LogEntry => ({
    term: termOf(index),
    command: termStarts.includes(index) ? { op: 'noop' } : { op: 'put', key: 'x', value: index },
  });
  const names = (prefix: string): string[] =>
    Array.from({ length: random.chance(0.04) ? 150 : random.pick([1, 0, 3, 3]) }, (_, i) => `${prefix}${i + 1}`);
  return {
    base,
    currentTerm: firstTerm + 2 * termStarts.length + random.between(0, 2),
    termOf,
    entries: (from, to) => Array.from({ length: Math.max(0, to - from + 1) }, (_, i) => entryAt(from + i)),
    machineAt: drawStates(random, [...names('k'), ...drawList(random, 3, () => random.pick(oddKeys))]),
    sessionsAt: drawStates(random, names('c')),
  };
}

/** The volatile state after applying the entries up to `lastApplied`. */
export function appliedState(
  { machineAt, sessionsAt }: History,
  lastApplied: Index,
  commitIndex = lastApplied,
): Partial<RaftState> {
  return { commitIndex, lastApplied, machine: machineAt(lastApplied), sessions: sessionsAt(lastApplied) };
}

/** The persistent state of a server whose log ends at `lastIndex`. Its snapshot has no data, so don't restore it. */
export function storedState(
  { base, currentTerm, termOf, entries }: DrawnHistory,
  lastIndex: Index,
): Partial<RaftState> {
  return {
    currentTerm,
    log: entries(base + 1, lastIndex),
    lastDiscardedIndex: base,
    snapshot: base === 0 ? null : { lastIncludedIndex: base, lastIncludedTerm: termOf(base), data: null },
  };
}

/** Draws an index of at least `min`. It is often within 1 of `index`. */
export function drawNear(random: Random, index: Index, min: Index): Index {
  return Math.max(min, index + (random.chance(0.5) ? random.between(-30, 30) : random.pick([0, -1, 1])));
}
