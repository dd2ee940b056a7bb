import type { NodeId } from '../../../harness/node/node.ts';
import {
  snapshotIndexOf,
  lastIndexOf,
  termOf,
  type RaftStateCopy,
  type RaftDisk,
  type RaftTypes,
} from '../trace-types.ts';
import type { Index, Term } from '../state.ts';
import { Broken } from '../../../harness/trace/checker.ts';
import type { StepEvent, WrittenEvent } from '../../../harness/trace/typed-events.ts';
import { defineChecker } from '../../../harness/trace/define-checker.ts';
import { wrong, type WrongFact } from '../../../harness/trace/wrong-fact.ts';
import { indexSubject, wrongEntry } from './subjects.ts';

/** Each server's disk and current term, and each leader's log and matchIndex. */
interface CheckerState {
  readonly disks: Readonly<Record<NodeId, RaftDisk>>;
  readonly terms: Readonly<Record<NodeId, Term>>;
  readonly leaders: Readonly<Record<NodeId, LeaderState>>;
}

type LeaderState = Pick<RaftStateCopy, 'currentTerm' | 'log' | 'lastDiscardedIndex' | 'snapshot' | 'matchIndex'>;

/**
 * Checks that while a peer is in the leader's term, its disk matches the leader's log through matchIndex. A stale
 * leader may keep an old matchIndex after a newer leader has overwritten the peer's log.
 */
export const matchSoundness = defineChecker<RaftTypes, CheckerState>({
  id: 'MATCH-SOUND',
  name: 'matchIndex counts only entries that the follower has persisted',
  source: 'Raft §5.3, Fig. 2',
  initial: { disks: {}, terms: {}, leaders: {} },
  onBegin: (memory, { disks }) => ({ ...memory, disks }),
  onCrash: (memory, { node }) => ({ ...memory, leaders: withoutLeader(memory.leaders, node) }),
  onRestart: (memory, { node, state }) => ({ ...memory, terms: withTerm(memory.terms, node, state.currentTerm) }),
  onStep,
  onWritten,
});

/** The state fields that this checker depends on. */
const watchedFields: readonly string[] = ['role', 'currentTerm', 'log', 'lastDiscardedIndex', 'snapshot', 'matchIndex'];

function onStep(memory: CheckerState, { node, after, changed }: StepEvent<RaftTypes>): CheckerState | Broken {
  if (node in memory.terms && !changed.some((field) => watchedFields.includes(field))) return memory;
  const next = {
    ...memory,
    terms: withTerm(memory.terms, node, after.currentTerm),
    leaders: withLeader(memory.leaders, node, after),
  };
  const leaderState = next.leaders[node];
  if (!leaderState || !changed.includes('matchIndex')) return next;
  for (const peer of Object.keys(leaderState.matchIndex)) {
    const persistedThrough = findOverstatedMatch(leaderState, peer, next);
    if (persistedThrough !== undefined)
      return matchViolation(node, peer, leaderState, persistedThrough, wrong.state('matchIndex', peer));
  }
  return next;
}

function withTerm(terms: CheckerState['terms'], node: NodeId, term: Term): CheckerState['terms'] {
  return terms[node] === term ? terms : { ...terms, [node]: term };
}

function withLeader(
  leaders: CheckerState['leaders'],
  node: NodeId,
  { role, currentTerm, log, lastDiscardedIndex, snapshot, matchIndex }: RaftStateCopy,
): CheckerState['leaders'] {
  return role === 'leader'
    ? { ...leaders, [node]: { currentTerm, log, lastDiscardedIndex, snapshot, matchIndex } }
    : withoutLeader(leaders, node);
}

/** Checks that a peer's write preserves the entries it has acknowledged. */
function onWritten(memory: CheckerState, { node: peer, disk }: WrittenEvent<RaftTypes>): CheckerState | Broken {
  const next: CheckerState = { ...memory, disks: { ...memory.disks, [peer]: disk } };
  for (const [leader, leaderState] of Object.entries(memory.leaders)) {
    const persistedThrough = findOverstatedMatch(leaderState, peer, next);
    if (persistedThrough === undefined) continue;
    // The count was right until this write, so the follower has dropped an entry that it had confirmed.
    const fact = { ...wrongEntry(disk, persistedThrough + 1), node: peer };
    return matchViolation(leader, peer, leaderState, persistedThrough, fact);
  }
  return next;
}

/** Returns the peer's true match index if the leader's matchIndex exceeds it; otherwise undefined. */
function findOverstatedMatch(leader: LeaderState, peer: NodeId, { disks, terms }: CheckerState): Index | undefined {
  const disk = disks[peer];
  if (!disk || terms[peer] !== leader.currentTerm) return undefined;
  const persistedThrough = commonPrefix(leader, disk);
  return (leader.matchIndex[peer] ?? 0) > persistedThrough ? persistedThrough : undefined;
}

function matchViolation(
  leader: NodeId,
  peer: NodeId,
  { matchIndex }: LeaderState,
  persistedThrough: Index,
  fact: WrongFact,
): Broken {
  const believed = matchIndex[peer] ?? 0;
  return new Broken({
    summary: `${leader} has matchIndex ${believed} for ${peer}, but ${peer} has persisted ${persistedThrough === 0 ? `none of ${leader}'s entries` : `${leader}'s log only up to entry ${persistedThrough}`}`,
    got: `matchIndex[${peer}] = ${believed}`,
    expected: `at most ${persistedThrough}`,
    nodes: [leader, peer],
    offendingEntry: { node: peer, index: persistedThrough + 1 },
    subjects: [indexSubject(persistedThrough + 1, [leader, peer])],
    wrong: fact,
  });
}

function withoutLeader(leaders: CheckerState['leaders'], node: NodeId): CheckerState['leaders'] {
  if (!(node in leaders)) return leaders;
  const { [node]: _removed, ...rest } = leaders;
  return rest;
}

/**
 * Returns the last index through which the disk's log matches the leader's. Entries that either side has compacted are
 * committed, so they are assumed to match.
 */
function commonPrefix(leader: LeaderState, disk: RaftDisk): Index {
  const persistedThrough = Math.max(lastIndexOf(disk), snapshotIndexOf(disk));
  const start = Math.min(
    persistedThrough,
    Math.max(leader.lastDiscardedIndex, disk.lastDiscardedIndex, snapshotIndexOf(disk)),
  );
  const end = Math.min(lastIndexOf(leader), persistedThrough);
  let index = start;
  while (index < end && termOf(leader, index + 1) === termOf(disk, index + 1)) index++;
  return index;
}
