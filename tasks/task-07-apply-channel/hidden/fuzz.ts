// Random calls and clusters. `grade fuzz` draws from `targets`, and the graded tests take a fixed sample.

import { allOf, canonicalText, drawCounter, drawList, drawOperations, drawRequests } from '#harness/suite';
import { drawStableLeader, expectedOutcomes, property, raftRounds, raftRules, raftSpace } from '#harness/suite';
import { results, sessionDimensions, simulate, swarm, table, tagged } from '#harness/suite';
import type { Call, CallOutcome, Check, ConfigurationSpace, FuzzTarget, Random, Row } from '#harness/suite';
import type { Command, LogEntry, RaftState, Term, Waiter } from '#tasks/task-07-apply-channel';
import { TIMERS_PER_CALL, timeToApply } from './calls.ts';
import { anyFailure, anyResult, applies, dropsNoRequest, expectReplies } from './checks.ts';
import { removesAnswered, repeatsResults, unknownOutcome } from './checks.ts';
import type { ExpectedReply, ExpectedResult } from './checks.ts';
import { sizes } from './sizes.ts';

const checkers = ['APPLY-ORDER', 'RESULT', 'REPLICAS', 'SMS', 'ANSWER', 'REFUSAL', 'COMMIT-MONO', 'LAO', 'LM'];

export const space: ConfigurationSpace = {
  ...raftSpace,
  faults: [...raftSpace.faults, 'slow-machine'],
  rounds: { ...raftRounds, holds: [...raftRounds.holds, 'execution'] },
  base: { ...raftSpace.base, checkers, mustAnswer: true },
  dimensions: { ...raftSpace.dimensions, ...sessionDimensions },
};

export const timelyCommits: FuzzTarget = {
  weight: 2,
  check: (random) =>
    simulate({
      scenario: drawStableLeader(random, raftRules.offPath, random.pick([300, 20, 1500])),
      checkers,
      seeds: 1,
    }),
};

/** Waiting requests get ids above this value, so that they don't collide with the ids of a row's own calls. */
const DRAWN_REQUEST_ID_BASE = 1000;

function drawCommitCall(random: Random, sets: Partial<RaftState>, atMs = 0): Call {
  return { call: 'onCommitAdvanced', sets, atMs, mayWait: true, timers: random.pick([TIMERS_PER_CALL, 0, 1, 2, 3]) };
}

function drawLog(random: Random, term: Term): LogEntry[] {
  const commandOf = drawRequests(random);
  const length = random.between(2, random.pick([8, 8, 8, 8, 25, 25, 25, 60, 150]));
  const commands = Array.from({ length }, (_, i) => commandOf(i));
  return (random.chance(0.6) ? commands.flatMap(withRead) : commands).map((command) => ({ term, command }));
}

/** Adds a read that shows whether the command was executed. */
function withRead(command: Command): Command[] {
  return 'key' in command && command.op !== 'get' ? [command, { op: 'get', key: command.key }] : [command];
}

function expectedResults(log: readonly LogEntry[]): ExpectedResult[] {
  return expectedOutcomes(log.map(({ command }) => command)).map((outcome) => {
    if (outcome === 'any') return anyResult;
    return outcome.ok ? outcome : anyFailure;
  });
}

const ENTRIES_SHOWN = 12;

function describeLog(log: readonly LogEntry[]): string[] {
  const lines = log.map(({ command }, i) => `entry ${i + 1}: ${canonicalText(command)}`);
  return lines.length <= ENTRIES_SHOWN ? lines : lines.toSpliced(ENTRIES_SHOWN / 2, lines.length - ENTRIES_SHOWN, '…');
}

/**
 * Requires the replies in `required` and allows those in `optional`. Ignores the return values of the row's own calls.
 */
const expectClientReplies =
  (required: readonly ExpectedReply[], optional: readonly ExpectedReply[] = []): Check =>
  (outcomes) =>
    allOf(
      expectReplies(required, optional),
      removesAnswered,
    )(
      outcomes.map((outcome) => ({
        ...outcome,
        effects: outcome.effects.filter((effect) => effect.kind !== 'answer' || effect.id > DRAWN_REQUEST_ID_BASE),
      })),
    );

const waitersFor = (log: readonly LogEntry[]): Waiter[] =>
  log.map(({ term }, i) => ({ index: i + 1, term, request: DRAWN_REQUEST_ID_BASE + i + 1 }));

const resultsExplanation =
  "Apply each committed entry once and in order. A retry gets the stored result. A request with a lower seq than the client's latest is not executed.";

/**
 * Builds a row in which commitIndex advances in random steps, either while the state machine is busy or hours apart.
 */
function drawCommitsRow(random: Random): Row {
  const currentTerm = drawCounter(random, 1);
  const log = drawLog(random, currentTerm);
  const role = random.pick(['follower', 'leader'] as const);
  const finalCommitIndex = log.length - random.between(0, 1);
  const commits = [...drawList(random, 5, () => random.between(0, finalCommitIndex)), finalCommitIndex].toSorted(
    (a, b) => a - b,
  );
  const gapMs = random.pick([0, 50, 7_200_000]);
  const expected = expectedResults(log.slice(0, finalCommitIndex));
  const waiting = role === 'leader' ? waitersFor(log) : [];
  return {
    name: `a ${role} applies a log with retries`,
    tags: ['overlapping-calls'],
    shown: [...describeLog(log), `onCommitAdvanced with commitIndex ${commits.join(', then ')}, ${gapMs} ms apart`],
    state: { currentTerm, role, log, waiting },
    calls: [
      ...commits.map((commitIndex, i) => drawCommitCall(random, { commitIndex }, i * gapMs)),
      ...timeToApply(finalCommitIndex, commits.length * gapMs),
    ],
    check: allOf(
      applies(log, expected),
      repeatsResults,
      expectClientReplies(
        waiting.slice(0, finalCommitIndex).map(({ request }, i) => [request, expected[i] as ExpectedResult]),
      ),
      dropsNoRequest(waiting.map(({ request }) => request)),
    ),
    because: resultsExplanation,
  };
}

/**
 * Builds a row in which one commit covers requests from over a hundred clients, followed by retries of the earliest
 * requests.
 */
function drawBacklogRow(random: Random): Row {
  const operationOf = drawOperations(random);
  const length = random.chance(0.1) ? 300 : 110;
  const requests = Array.from({ length }, (_, i): Command => ({ clientId: `c${i + 1}`, seq: 1, ...operationOf(i) }));
  const log = [...requests, ...requests.slice(0, 25).flatMap(withRead)].map((command) => ({ term: 2, command }));
  return {
    name: `the requests of ${length} clients and some retries are committed at once`,
    shown: [...describeLog(log), `onCommitAdvanced with commitIndex ${log.length}`],
    state: { currentTerm: 2, log },
    calls: [drawCommitCall(random, { commitIndex: log.length }), ...timeToApply(log.length, 0)],
    check: applies(log, expectedResults(log)),
    because: resultsExplanation,
  };
}

/**
 * Builds a row in which a leader steps down at a random point while it applies entries. The next leader then replaces
 * the uncommitted entries.
 */
function drawStepDownRow(random: Random): Row {
  const currentTerm = drawCounter(random, 1);
  const proposed = drawLog(random, currentTerm);
  const commitIndex = random.between(0, proposed.length);
  const replaced = proposed.slice(Math.max(0, commitIndex - 3)).toReversed();
  const log = [
    ...proposed.slice(0, commitIndex),
    ...replaced.map(({ command }) => ({ term: currentTerm + 1, command })),
  ];
  const expected = expectedResults(log);
  const waiting = waitersFor(proposed);
  return {
    name: 'a leader steps down, and the next leader replaces its uncommitted entries',
    tags: ['overlapping-calls'],
    shown: [
      `clients wait for entries 1 to ${proposed.length}; onCommitAdvanced with commitIndex ${commitIndex}`,
      `onSteppedDown, then onCommitAdvanced with commitIndex ${log.length} and this log:`,
      ...describeLog(log),
    ],
    state: { currentTerm, role: 'leader', log: proposed, waiting },
    calls: [
      drawCommitCall(random, { commitIndex }),
      { ...drawCommitCall(random, { role: 'follower', currentTerm: currentTerm + 1 }), call: 'onSteppedDown' },
      drawCommitCall(random, { log, commitIndex: log.length }),
      ...timeToApply(log.length, 0),
    ],
    check: allOf(
      applies(log, expected),
      expectClientReplies(
        waiting.map(({ request }) => [request, unknownOutcome]),
        expected.slice(0, commitIndex).map((result, i) => [DRAWN_REQUEST_ID_BASE + i + 1, result]),
      ),
    ),
    because:
      'A server keeps applying committed entries after it steps down. Each client gets one reply: the result of its own entry, or "unknown".',
  };
}

/**
 * Builds a row in which a snapshot is installed. The solution builds the snapshot's sessions, because each solution
 * chooses its own format for them.
 */
async function drawSnapshotRow(random: Random): Promise<Row> {
  const log = drawLog(random, 2);
  const lastApplied = random.between(1, log.length - 1);
  const commitIndex = random.between(0, lastApplied);
  const state = { currentTerm: 2, log };
  const calls = [drawCommitCall(random, { commitIndex: lastApplied }), ...timeToApply(lastApplied, 0)];
  const { machine, sessions, ...built } = (
    (await results({ rule: raftRules.applying, state, calls })).at(-1) as CallOutcome
  ).state;
  if (built.lastApplied !== lastApplied) return drawCommitsRow(random);
  return {
    name: `a snapshot up to entry ${lastApplied} is installed`,
    tags: ['snapshot'],
    shown: [
      ...describeLog(log),
      `onCommitAdvanced with commitIndex ${commitIndex}`,
      `a snapshot replaces state.machine and state.sessions, and sets lastApplied to ${lastApplied}`,
      `onCommitAdvanced with commitIndex ${log.length}`,
    ],
    state,
    calls: [
      drawCommitCall(random, { commitIndex }),
      drawCommitCall(random, { machine, sessions, lastApplied, commitIndex: log.length }),
      ...timeToApply(log.length, 0),
    ],
    check: (outcomes) =>
      applies(
        log,
        expectedResults(log),
        lastApplied,
      )(outcomes.map((outcome, i) => (i === 0 ? { ...outcome, effects: [] } : outcome))),
    because:
      'After a snapshot (task 9), continue with the entry after lastApplied, using the new state.machine and state.sessions.',
  };
}

export const randomCommits = property({ rule: raftRules.sessions, row: drawCommitsRow, weight: 10 });
export const randomBacklog = property({ rule: raftRules.sessions, row: drawBacklogRow, weight: 1 });
export const randomStepDown = property({ rule: raftRules.unknownOutcome, row: drawStepDownRow, weight: 5 });
export const randomSnapshot: FuzzTarget = {
  weight: 5,
  check: async (random) =>
    table({ rule: raftRules.applying, rows: [tagged('generated', await drawSnapshotRow(random))], once: true }),
};

export const targets: readonly FuzzTarget[] = [
  { ...swarm(space, { converges: true, outlasts: true, sizes: [sizes] }), weight: 8 },
  timelyCommits,
  randomCommits,
  randomBacklog,
  randomStepDown,
  randomSnapshot,
];
