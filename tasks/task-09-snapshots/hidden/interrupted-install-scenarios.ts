// Runs in which a follower crashes while it receives a snapshot.
//
// In `crashesWithLongerLog`, its log goes on beyond the snapshot, and it crashes after each of its next writes.
// The sizes don't reach this, because their leader's snapshot soon covers the follower's whole log. And the leader's
// next AppendEntries would hide a wrong log, so the follower restarts in isolation.

import { allHoldEntry1, logOf, put, raftRules, wrong } from '#harness/suite';
import { ask, connect, crash, heal, hold, note, release, restart, wait } from '#harness/suite';
import type { Scenario, ScriptStep } from '#harness/suite';
import type { Index, InstallSnapshot, RaftState, Term } from '#tasks/task-09-snapshots';
import { MANY_COMMANDS, RETAINED_MAX } from './calls.ts';
import { elect, leaveS3Behind, threeServers, until, untilApplied } from './scenarios.ts';

type Reactions = NonNullable<Scenario['reactions']>;
type ObservedRun = Parameters<Reactions>[0];
type Steps = ReturnType<Reactions>;
type TraceEvent = ObservedRun['events'][number];

/** S1 takes its first snapshot before it has applied this many entries. */
const LAST_INDEX = RETAINED_MAX + 8;
/** A solution may save the term, the snapshot and the log separately. */
const WRITES = [1, 2, 3];

const getsSnapshot = (event: TraceEvent): boolean =>
  event.kind === 'step' &&
  event.node === 'S3' &&
  event.event.kind === 'message' &&
  event.event.message.type === 'InstallSnapshot';

const snapshotIndexOf = ({ snapshot }: RaftState): Index => snapshot?.lastIncludedIndex ?? 0;

const lastIndexOf = ({ lastDiscardedIndex, log }: RaftState): Index => lastDiscardedIndex + log.length;

const logOfTerm = (term: Term, length: number) => logOf(1, ...Array<Term>(length - 1).fill(term));

/** S1 commits its log with S2. Its state machine then stalls, so that its snapshot ends within S3's log. */
const sendFirstSnapshot: readonly ScriptStep[] = [
  until(
    [{ node: 'S1', field: 'lastDiscardedIndex', atLeast: 3 }],
    `S1 must apply its entries and compact its log, so that at most ${RETAINED_MAX} applied entries remain`,
    raftRules.compaction,
  ),
  { do: 'slow-machine', node: 'S1', byMs: 1000 },
  connect(['S1', 'S3']),
];

/** Restarts S3 right after its write with this number, counted from the snapshot's arrival. */
function* restartAfterWrite(run: ObservedRun, write: number): Steps {
  let [next, writes, hasSnapshot] = [run.events.length, 0, false];
  const isDue = (): boolean => {
    for (let event = run.events[next]; event; event = run.events[++next]) {
      hasSnapshot ||= getsSnapshot(event);
      if (hasSnapshot && event.kind === 'written' && event.node === 'S3') writes++;
    }
    return writes >= write;
  };
  yield { do: 'await', isReached: isDue, withinMs: 400 };
  yield* [crash('S3'), connect(['S1', 'S2']), restart('S3')];
  // A solution may need further events to repair its log.
  yield wait(30);
}

/** `expectLog` gets S3's state after the restart. Then S3 must catch up, although no further command arrives. */
function interruptedInstall(setup: Scenario, write: number, expectLog: (state: RaftState) => Steps): Scenario {
  return {
    ...setup,
    name: `${setup.name}; S3 crashes after its write no. ${write} from then on`,
    disk: { writeMsMin: 1, writeMsMax: 1 },
    machine: { workMsMin: 3, workMsMax: 3 },
    network: { delayMsMin: 1, delayMsMax: 1 },
    situations: [{ text: 'S3 got a snapshot', isReached: (events) => events.some(getsSnapshot) }],
    *reactions(run) {
      yield* restartAfterWrite(run, write);
      yield* expectLog(run.state('S3') as unknown as RaftState);
      yield heal;
      yield until(
        [{ node: 'S3', field: 'lastApplied', is: LAST_INDEX }],
        `S3 must apply the entries up to ${LAST_INDEX} after its restart, even if no new command arrives`,
      );
    },
  };
}

/** S3 led `staleTerm`, and replicated none of its entries. S1's entries are from term 2. */
function conflictingLog(staleTerm: 1 | 3, write: number): Scenario {
  const setup: Scenario = {
    name: `a snapshot of term 2 reaches S3, whose longer log has uncommitted entries of term ${staleTerm}`,
    servers: 3,
    manualTimers: ['election'],
    start: {
      S1: { currentTerm: 3, log: logOfTerm(2, LAST_INDEX - 1) },
      S2: { currentTerm: 3, log: logOf(1) },
      S3: { currentTerm: 3, log: logOfTerm(staleTerm, LAST_INDEX + 2) },
    },
    script: [connect(['S1', 'S2']), ...elect('S1', 4), ...sendFirstSnapshot],
  };
  return interruptedInstall(setup, write, function* (state) {
    const index = snapshotIndexOf(state);
    if (index === 0 || state.log[index - state.lastDiscardedIndex]?.term !== staleTerm) return;
    yield {
      do: 'fail',
      rule: raftRules.installSnapshot,
      summary: `S3 has restarted with S1's snapshot up to entry ${index}, and with later entries of a log that conflicts with it; those must be discarded in the snapshot's own write, or else at the restart`,
      got: `entries ${index + 1} to ${lastIndexOf(state)}, of term ${staleTerm}`,
      expected: 'no entry of the conflicting log after the snapshot, whichever write was the last before the crash',
      nodes: ['S3'],
      wrong: wrong.state('log'),
    };
  });
}

/** S3 can't know that its acknowledgements are lost, so it must keep the entries. */
function matchingLog(write: number): Scenario {
  const setup: Scenario = {
    ...allHoldEntry1(['S1', 'S2', 'S3']),
    name: 'a snapshot reaches S3, which has already acknowledged later entries',
    script: [
      ...elect('S1', 2),
      until([{ node: 'S1', field: 'matchIndex.S3', is: 2 }], 'S1 must replicate entry 2 to S3'),
      note('S3 gets many entries, but its replies are held back'),
      connect(['S1', 'S3']),
      ...hold(['S3'], ['S1']),
      ...Array.from({ length: LAST_INDEX - 2 }, (_, i) => ask('S1', put(`k${i}`))),
      wait(70),
      connect(['S1', 'S2']),
      ...sendFirstSnapshot,
    ],
  };
  return interruptedInstall(setup, write, function* (state) {
    if (lastIndexOf(state) < LAST_INDEX)
      yield {
        do: 'fail',
        rule: raftRules.installSnapshot,
        summary: `S3 has restarted without entries that it had acknowledged, and that its snapshot up to entry ${snapshotIndexOf(state)} doesn't cover; neither a write nor a restart may discard them`,
        got: `a log that ends at entry ${lastIndexOf(state)}`,
        expected: `the entries up to ${LAST_INDEX}, whichever write was the last before the crash`,
        nodes: ['S3'],
        wrong: wrong.state('log'),
      };
    yield release;
  });
}

export const crashesWithLongerLog: readonly Scenario[] = WRITES.flatMap((write) => [
  conflictingLog(1, write),
  conflictingLog(3, write),
  matchingLog(write),
]);

/** Long enough for a transfer in very small chunks. */
const TRANSFER_MS = 60_000;

function sendsLastOfSeveralChunks(event: TraceEvent): boolean {
  if (event.kind !== 'leave' || event.departure.kind !== 'send') return false;
  const { type, offset = 0, done = false } = event.departure.message as Partial<InstallSnapshot>;
  return type === 'InstallSnapshot' && offset > 0 && done;
}

/** The snapshot has a value of 2,000 characters. If it is sent in one message, S3 just catches up. */
export const crashBeforeLastChunk: Scenario = {
  ...threeServers,
  name: 'S3 needs a large snapshot, and restarts if the last of several chunks is on its way',
  script: [
    ...leaveS3Behind([connect(['S1', 'S2']), ask('S1', { command: { op: 'put', key: 'k', value: '.'.repeat(2000) } })]),
    heal,
  ],
  *reactions(run) {
    const hasCaughtUp = (): boolean => (run.state('S3') as unknown as RaftState).lastApplied >= 3 + MANY_COMMANDS;
    let [next, isLastChunkSent] = [run.events.length, false];
    const isDue = (): boolean => {
      for (let event = run.events[next]; event; event = run.events[++next])
        isLastChunkSent ||= sendsLastOfSeveralChunks(event);
      return isLastChunkSent || hasCaughtUp();
    };
    yield { do: 'await', isReached: isDue, withinMs: TRANSFER_MS };
    if (isLastChunkSent) yield* [crash('S3'), restart('S3')];
    yield { do: 'await', isReached: hasCaughtUp, withinMs: TRANSFER_MS };
    yield untilApplied(['S3'], 3 + MANY_COMMANDS);
  },
};
