// Rows in which a snapshot is installed while an entry is being applied. Task 9 introduces snapshots, and task 10
// combines them with this module. These rows report such a bug here, in the task whose code needs the fix.

import { allOf, canonicalText, plainProblem, raftRules, results, wrong } from '#harness/suite';
import type { CallOutcome, Check, Row } from '#harness/suite';
import type { Index, LogEntry, RaftState } from '#tasks/task-07-apply-channel';
import { commitTo, entriesOf, fromClient, get, set, stepDown, waiter } from './calls.ts';
import { anyResult, appliedIn, expectReplies, formatExpected } from './checks.ts';
import { found, matchesExpected, removesAnswered } from './checks.ts';
import { deposedRow } from './rows.ts';

const snapshottedLog = entriesOf([set('x', 1), set('x', 2), fromClient('c1', 1, set('x', 3)), get('x'), set('x', 5)]);

/**
 * Returns the state that installing a snapshot of three entries would set. The solution builds it, so that machine and
 * sessions are in its own format.
 */
export async function buildSnapshotState(log = snapshottedLog): Promise<Partial<RaftState>> {
  const outcomes = await results({
    rule: raftRules.applying,
    state: { currentTerm: 2, log },
    calls: [commitTo(3)],
  });
  const { machine, sessions } = (outcomes.at(-1) as CallOutcome).state;
  return { machine, sessions, lastApplied: 3 };
}

/** Requires the last call to apply exactly entries 4 and 5 of `snapshottedLog`, to the state in the snapshot. */
const continuesAfterSnapshot: Check = (outcomes) => {
  const { state } = outcomes.at(-1) as CallOutcome;
  const applied = appliedIn(outcomes.slice(-1));
  const indices = applied.map(({ index }) => index).join(', ');
  const stray = applied.find(({ index }, i) => index !== [4, 5][i]);
  if (indices !== '4, 5')
    return plainProblem(
      `after the snapshot, ctx.apply reported ${indices === '' ? 'nothing' : `entries ${indices}`}; expected entries 4, 5`,
      stray ? wrong.effect(stray, 'index') : wrong.missing('apply', { index: 4 + applied.length }),
    );
  if (!matchesExpected(applied[0]?.result, found(3)))
    return plainProblem(
      `entry 4, get "x", had the result ${canonicalText(applied[0]?.result)}; expected ${formatExpected(found(3))}`,
      wrong.action('apply', { index: 4 }, 'result'),
    );
  return state.lastApplied === 5
    ? undefined
    : plainProblem(`lastApplied is ${state.lastApplied}; expected 5`, wrong.state('lastApplied'));
};

interface Installation {
  /** The state that `buildSnapshotState` has returned. */
  readonly snapshot: Partial<RaftState>;
  /** The number of timer events between the commit and the installation. */
  readonly timers: number;
}

/** The snapshot covers entry `index`, which is being applied. Only entries 4 and 5 may be applied after it. */
export const snapshotDuringApplyRow = ({ index, snapshot, timers }: Installation & { readonly index: Index }): Row => ({
  name: `a snapshot of three entries is installed ${timers === 0 ? 'right' : 'one timer event'} after entry ${index} is committed`,
  tags: ['snapshot'],
  state: { currentTerm: 2, role: 'follower', leaderId: 'S2', log: snapshottedLog },
  calls: [
    commitTo(index - 1),
    { ...commitTo(index), mayWait: true, timers },
    { call: 'onCommitAdvanced', sets: { ...snapshot, commitIndex: 5 } },
  ],
  check: continuesAfterSnapshot,
  because:
    'From task 9 on, a snapshot may advance lastApplied to or past the entry being applied. In that case, skip the entry and continue after lastApplied.',
});

export interface Retry {
  readonly name: (when: string) => string;
  /** Ends with a retry and a read of x. The snapshot covers the first three entries. */
  readonly log: LogEntry[];
  /** The value of x if the retry is wrongly executed. */
  readonly valueIfReexecuted: number;
  readonly because: string;
}

export const retriesAfterSnapshot: readonly Retry[] = [
  {
    name: (when) =>
      `a snapshot with request 1 of c1 is installed ${when} after entry 1 is committed; entry 6 is a retry`,
    log: [...snapshottedLog, ...entriesOf([fromClient('c1', 1, set('x', 3)), get('x')])],
    valueIfReexecuted: 3,
    because:
      'A snapshot (task 9) may replace state.sessions while an entry is being applied. A retry of a request in those sessions must not be executed.',
  },
  {
    name: (when) =>
      `a snapshot with request 2 of c1 is installed ${when} after its request 1 is committed; entry 4 is a retry of request 2`,
    log: entriesOf([
      fromClient('c1', 1, set('x', 1)),
      fromClient('c1', 2, set('x', 2)),
      set('x', 3),
      fromClient('c1', 2, set('x', 2)),
      get('x'),
    ]),
    valueIfReexecuted: 2,
    because:
      "A snapshot (task 9) may arrive while an entry is being applied. If the snapshot covers that entry, leave the snapshot's sessions unchanged.",
  },
];

/** A retry of a request in the snapshot's sessions must not be executed. */
export const retryAfterSnapshotRow = ({
  name,
  log,
  snapshot,
  timers,
  valueIfReexecuted,
  because,
}: Retry & Installation): Row => ({
  name: name(timers === 0 ? 'right' : 'one timer event'),
  tags: ['snapshot'],
  state: { currentTerm: 2, role: 'follower', leaderId: 'S2', log },
  calls: [
    { ...commitTo(1), mayWait: true, timers },
    { call: 'onCommitAdvanced', sets: { ...snapshot, commitIndex: log.length } },
  ],
  check: (outcomes) =>
    matchesExpected(appliedIn(outcomes).find(({ index }) => index === log.length)?.result, found(valueIfReexecuted))
      ? plainProblem(
          `entry ${log.length}, get "x", returned ${valueIfReexecuted}, the value in the retried put; expected the value of the later put`,
          wrong.action('apply', { index: log.length }, 'result'),
        )
      : undefined,
  because,
});

/**
 * Catches code that keeps clients of committed entries waiting after a step-down, although a snapshot may skip those
 * entries.
 */
export const snapshotAfterStepDownRow = (snapshot: Partial<RaftState>): Row =>
  deposedRow({
    name: 'the leader steps down while it applies three entries, and then installs a snapshot that covers them',
    tags: ['snapshot'],
    state: { log: snapshottedLog, waiting: [waiter(1, 2, 101), waiter(2, 2, 102), waiter(3, 2, 103)] },
    calls: [
      { ...commitTo(3), mayWait: true, timers: 0 },
      { ...stepDown, mayWait: true, timers: 0 },
      { call: 'onCommitAdvanced', sets: { ...snapshot, commitIndex: 5 } },
    ],
    check: allOf(expectReplies([101, 102, 103].map((request) => [request, anyResult])), removesAnswered),
    because:
      'From task 9 on, a snapshot can replace a committed entry before this server applies it. So when the leader steps down, also reply "unknown" to clients whose entries are committed.',
  });
