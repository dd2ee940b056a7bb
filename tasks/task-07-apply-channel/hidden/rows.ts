import { allOf, wrong, type Call, type CallOutcome, type Check, type Row } from '#harness/suite';
import type { Command, Index } from '#tasks/task-07-apply-channel';
import { cas, commitTo, entriesOf, fromClient, get, set, stepDown, waiter } from './calls.ts';
import { anyFailure, anyResult, appliedIn, applies, expectReplies } from './checks.ts';
import { found, okNull, removesAnswered, unknownOutcome } from './checks.ts';
import type { ExpectedResult } from './checks.ts';

/** Waiting requests get ids above this value, so that they don't collide with the ids of a row's own calls. */
const REQUEST_ID_BASE = 100;

/** A log, and the results that applying it must produce on any server. */
interface Example {
  readonly name: string;
  readonly tags?: readonly string[];
  /** The commands in the log, all of term 2. */
  readonly log: readonly Command[];
  /** Successive values of commitIndex. By default the whole log commits at once. */
  readonly commits?: readonly Index[];
  /** The expected result of each applied entry. */
  readonly results: readonly ExpectedResult[];
  readonly because: string;
}

/** The reasons for the checks that every example of applying includes. */
const applyReasons = {
  lastApplied: 'lastApplied is the index of the last entry that was applied, whatever its result.',
  waiting: 'A client leaves state.waiting when it gets its reply.',
  'no-reply': 'When an entry is applied, its waiting client gets the result, whatever that is.',
};

/** Builds a row that runs the example on a follower, where no client waits. */
export const followerRow = ({ name, tags = [], log, commits = [log.length], results, because }: Example): Row => ({
  name: `${name} (on a follower)`,
  tags: [...tags, 'at-follower'],
  state: { currentTerm: 2, role: 'follower', leaderId: 'S2', log: entriesOf(log) },
  calls: commits.map(commitTo),
  check: allOf(applies(entriesOf(log), results), expectReplies([])),
  because,
  reasons: applyReasons,
});

/** Builds a row that runs the example on a leader for which no client waits. */
export const idleLeaderRow = (example: Example): Row => ({
  ...followerRow(example),
  name: `${example.name} (on a leader)`,
  tags: [...(example.tags ?? []), 'at-leader'],
  state: { currentTerm: 2, role: 'leader', leaderId: 'S1', log: entriesOf(example.log) },
});

/** Builds a row that runs the example on a leader, with a client waiting for each entry. */
export const leaderRow = ({ name, tags = [], log, commits = [log.length], results, because }: Example): Row => ({
  name: `${name} (on a leader with waiting clients)`,
  tags: [...tags, 'at-leader'],
  state: {
    currentTerm: 2,
    role: 'leader',
    leaderId: 'S1',
    log: entriesOf(log),
    waiting: log.map((_, i) => waiter(i + 1, 2, REQUEST_ID_BASE + i + 1)),
  },
  calls: commits.map(commitTo),
  check: allOf(
    applies(entriesOf(log), results),
    expectReplies(results.map((expected, i) => [REQUEST_ID_BASE + i + 1, expected])),
    removesAnswered,
  ),
  because,
  reasons: applyReasons,
});

export const followerAndLeaderRows = (example: Example): readonly Row[] => [followerRow(example), leaderRow(example)];

/** Logs without sessions. One test checks how they are applied, and another what their clients are told. */
export const basicExamples: readonly Example[] = [
  {
    name: 'put, put, get',
    log: [set('x', '1'), set('y', '2'), get('x')],
    results: [okNull, okNull, found('1')],
    because: "All three entries are committed, so apply them in log order and report each entry's own result.",
  },
  {
    name: 'entries are committed one at a time',
    tags: ['one-by-one'],
    log: [set('x', 1), cas('x', 1, 2), get('x')],
    commits: [1, 2, 3],
    results: [okNull, okNull, found(2)],
    because: 'Each commit adds one entry. Earlier entries must not be applied again.',
  },
  {
    name: 'one entry is committed, and then two at once',
    log: [set('x', 1), get('x'), set('x', 2)],
    commits: [1, 3],
    results: [okNull, found(1), okNull],
    because: 'The same three entries are applied whether commitIndex reaches 3 in one step or several.',
  },
  {
    name: 'a command that fails in the state machine',
    log: [set('x', 1), cas('x', 5, 2), get('x')],
    results: [okNull, anyFailure, found(1)],
    because: 'A failure from the state machine is a normal result: report it, and apply the next entry.',
  },
];

/** A request and its retry are committed separately, so that a role can change between them. */
export const lateRetry: Example = {
  name: 'a retry that is committed much later',
  tags: ['late-retry'],
  log: [fromClient('c1', 1, set('x', 1)), set('x', 2), fromClient('c1', 1, set('x', 1)), get('x')],
  commits: [1, 2, 3, 4],
  results: [okNull, okNull, okNull, found(2)],
  because: 'Never execute a request a second time, even if its retry arrives much later.',
};

/** A retry that reaches the leader of term 4 becomes an entry of that term. */
export const retriedInTerm4 = [...entriesOf(lateRetry.log.slice(0, 2)), ...entriesOf(lateRetry.log.slice(2), 4)];

/** After `timers` timer events, lastApplied must not be ahead of the entries that ctx.apply has reported. */
export const busyMachineRow = (timers: number): Row => ({
  name: `another handler reads lastApplied ${timers === 0 ? 'right' : 'one timer event'} after two entries are committed`,
  state: { currentTerm: 2, log: entriesOf([set('x', 1), set('x', 2)]) },
  calls: [{ ...commitTo(2), mayWait: true, timers }],
  check: (outcomes) => {
    const { lastApplied } = (outcomes.at(-1) as CallOutcome).state;
    return lastApplied > (appliedIn(outcomes).at(-1)?.index ?? 0)
      ? {
          kind: 'ahead',
          message: `lastApplied is ${lastApplied}, but ctx.apply has not reported that entry yet`,
          wrong: wrong.state('lastApplied'),
        }
      : undefined;
  },
  because: 'Other handlers run while a command does, so lastApplied may cover only finished entries.',
});

/** commitIndex rises again after `timers` timer events. Each entry must still be applied once, in order. */
export const commitDuringApplyRow = (timers: number): Row => ({
  ...followerRow({
    name: `entries 3 and 4 are committed ${timers === 0 ? 'right' : 'one timer event'} after entries 1 and 2`,
    tags: ['overlapping-calls'],
    log: [set('x', 1), cas('x', 1, 2), cas('x', 2, 3), get('x')],
    results: [okNull, okNull, okNull, found(3)],
    because: 'commitIndex may rise while the state machine is busy. Each entry must still be applied once, in order.',
  }),
  calls: [{ ...commitTo(2), mayWait: true, timers }, commitTo(4)],
});

const replacedLog = [...entriesOf([set('x', 1), set('x', 2)]), ...entriesOf([set('x', 'kept'), get('x')], 3)];

/** Catches code that reads ahead of commitIndex, and applies what it has read once commitIndex gets there. */
export const replacedDuringApplyRow = (timers: number): Row => ({
  name: `a new leader replaces and commits entry 3 ${timers === 0 ? 'right' : 'one timer event'} after entry 2 is committed`,
  state: { currentTerm: 2, role: 'follower', log: entriesOf([set('x', 1), set('x', 2), set('x', 'lost')]) },
  calls: [
    { ...commitTo(2), mayWait: true, timers },
    { call: 'onCommitAdvanced', sets: { currentTerm: 3, log: replacedLog, commitIndex: 4 } },
  ],
  check: applies(replacedLog, [okNull, okNull, okNull, found('kept')]),
  because: 'An uncommitted entry may be replaced while a command runs. Read an entry only once it is committed.',
});

export const threeEntries = entriesOf([set('x', 1), set('x', 2), get('x')]);

interface DeposedCase extends Pick<Row, 'name' | 'tags' | 'state' | 'because'> {
  /** Defaults to the step-down alone. */
  readonly calls?: readonly Call[];
  readonly check: Check;
}

/** Builds a row in which the leader of term 2 steps down. Unless `state` has a log, it has `threeEntries`. */
export const deposedRow = ({ state, calls = [stepDown], ...row }: DeposedCase): Row => ({
  ...row,
  state: { currentTerm: 2, role: 'leader', log: threeEntries, ...state },
  calls,
});

const resultsByRequest = [
  [101, okNull],
  [102, okNull],
  [103, found(2)],
] as const;

/**
 * Builds a row in which the leader steps down after `timers` timers have fired. Each client must get either its result
 * or "unknown", never both.
 */
export const deposedWhileApplyingRow = (timers: number): Row =>
  deposedRow({
    name: `the leader starts to apply three entries, and steps down after ${timers} ${timers === 1 ? 'turn' : 'turns'} of the event loop`,
    state: { waiting: [waiter(1, 2, 101), waiter(2, 2, 102), waiter(3, 2, 103)] },
    calls: [{ ...commitTo(3), mayWait: true, timers }, stepDown],
    check: allOf(
      applies(threeEntries, [okNull, okNull, found(2)]),
      expectReplies(
        [],
        resultsByRequest.flatMap(([request, result]) => [
          [request, result] as const,
          [request, unknownOutcome] as const,
        ]),
      ),
      expectReplies(resultsByRequest.map(([request]) => [request, anyResult])),
      removesAnswered,
    ),
    because:
      'The server must apply all three entries. Each client must get exactly one reply: its result, or "unknown".',
  });
