import type { Random } from '../../harness/kernel/random.ts';
import type { NodeId } from '../../harness/node/node.ts';
import { drawCounter, drawList, edgeValues } from '../../harness/suite/fuzz/generators.ts';
import type { Command, Index, LogEntry, Term } from './state.ts';

const commands: readonly Command[] = [
  { op: 'put', key: 'x', value: 1 },
  { op: 'noop' },
  { op: 'get', key: 'x' },
  { op: 'delete', key: 'x' },
  { op: 'cas', key: 'x', expected: 1, value: null },
  { op: 'cas', key: '', expected: null, value: 0 },
];

/** Draws from few enough commands that equal ones often follow each other. */
export function drawLogCommand(random: Random): Command {
  return random.chance(0.2) ? { op: 'put', key: '', value: random.pick(edgeValues) } : random.pick(commands);
}

/** Draws a number of entries: mostly a few, sometimes more than a likely batch size. */
export function drawEntryCount(random: Random, max = 300): number {
  return random.between(0, Math.min(max, random.pick([2, 2, 3, 3, 3, 5, 5, 12, 12, 40, max])));
}

/** Draws the entries that one leader appends. */
export function drawEntries(random: Random, term: Term, max?: number): LogEntry[] {
  const [even, odd] = [drawLogCommand(random), drawLogCommand(random)];
  return Array.from({ length: drawEntryCount(random, max) }, (_, i) => ({ term, command: i % 2 === 0 ? even : odd }));
}

export function drawLaterTerm(random: Random, term: Term): Term {
  return term + (random.chance(0.15) ? drawCounter(random, 1) : random.between(1, 2));
}

/** Draws an index in an inclusive range, favouring its ends. */
export function drawIndex(random: Random, low: Index, high: Index): Index {
  return random.chance(0.4) ? random.between(low, high) : random.pick([low, high, high, Math.max(low, high - 1)]);
}

/** A leader's state at the end of its term. */
export interface Leadership {
  readonly term: Term;
  readonly leaderId: NodeId;
  readonly log: readonly LogEntry[];
  readonly commitIndex: Index;
}

/**
 * Draws one to five successive leaders, each of which appends up to `entriesMax` entries. Their logs diverge as in Raft
 * Figs 7 and 8, and satisfy Log Matching and Leader Completeness.
 */
export function drawLeaderships(random: Random, servers: readonly NodeId[], entriesMax?: number): Leadership[] {
  let term = drawCounter(random);
  let commitIndex = 0;
  let electableLogs: (readonly LogEntry[])[] = [[]];
  const drawNext = (): Leadership => {
    term = drawLaterTerm(random, term);
    const source = random.pick(electableLogs);
    const inherited = source.slice(0, drawIndex(random, commitIndex, source.length));
    const log = [...inherited, ...drawEntries(random, term, entriesMax)];
    const commits = log.length > inherited.length && random.chance(0.5);
    if (commits) commitIndex = drawIndex(random, inherited.length + 1, log.length);
    electableLogs = commits ? [log] : [log, ...electableLogs.filter(({ length }) => length > 0)];
    return { term, leaderId: random.pick(servers), log, commitIndex };
  };
  return [drawNext(), ...drawList(random, 4, drawNext)];
}

/** Draws the log of a follower, with its term and the part that it knows to be committed. */
export function drawFollowerLog(random: Random): { currentTerm: Term; log: LogEntry[]; commitIndex: Index } {
  let currentTerm = drawCounter(random);
  const log = drawList(random, 3, () => {
    currentTerm = drawLaterTerm(random, currentTerm);
    return drawEntries(random, currentTerm);
  }).flat();
  return { currentTerm, log, commitIndex: drawIndex(random, 0, log.length) };
}
