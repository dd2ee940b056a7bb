import { allOf, logOf, raftRules, sample, table, test, type CallOutcome, type Row } from '#harness/suite';
import type { Applied, RaftState } from '#tasks/task-06-live-commitment';
import { appliedRow, ok, waitingReasons } from './applied-rows.ts';
import { oneReplyEach } from './fuzz.ts';
import { expectReplies, expectWaiting, unknownOutcome, waiter, type Check } from './judges.ts';
import { heartbeatRows, proposalRows } from './sending-rows.ts';

test("replies to a client when the client's entry is applied", () =>
  table({
    rule: raftRules.answers,
    rows: [
      appliedRow({
        name: 'one client waits, and its entry is applied',
        state: { waiting: [waiter(2, 2, 7)] },
        applied: [[2, 2, ok('a')]],
        check: allOf(expectReplies([[7, ok('a')]]), expectWaiting([], [7])),
        because:
          "The client's entry (index 2, term 2) has been applied, so the client gets the result unchanged, and leaves state.waiting.",
      }),
      appliedRow({
        name: 'the command fails in the state machine',
        state: { waiting: [waiter(2, 2, 7)] },
        applied: [[2, 2, { ok: false, error: 'no such key' }]],
        check: expectReplies([[7, { ok: false, error: 'no such key' }]]),
        because: 'A failure from the state machine is sent to the client like any other result.',
      }),
      appliedRow({
        name: 'no client is waiting',
        state: { waiting: [] },
        applied: [[2, 2, ok()]],
        check: expectReplies([]),
        because: 'No client is waiting for this entry on this server, so there is no reply to send.',
      }),
      appliedRow({
        name: "another client's entry is applied first",
        state: { log: logOf(1, 2, 2, 2, 2, 2, 2, 2, 2, 2), waiting: [waiter(3, 2, 8), waiter(10, 2, 9)] },
        applied: [[2, 2, ok('a')]],
        check: allOf(expectReplies([]), expectWaiting([8, 9], [])),
        because: 'Entries 3 and 10 are not applied yet, so their clients keep waiting.',
      }),
      appliedRow({
        name: 'three clients wait, and two entries are applied',
        state: { waiting: [waiter(2, 2, 7), waiter(3, 2, 8), waiter(4, 2, 9)] },
        applied: [
          [2, 2, ok('a')],
          [3, 2, ok('b')],
        ],
        check: allOf(
          expectReplies([
            [7, ok('a')],
            [8, ok('b')],
          ]),
          expectWaiting([9], [7, 8]),
        ),
        because: 'Each client gets the result of its own entry. The third client keeps waiting for entry 4.',
      }),
      appliedRow({
        name: 'state.waiting is not sorted by index',
        state: { waiting: [waiter(4, 2, 9), waiter(2, 2, 7), waiter(3, 2, 8)] },
        applied: [
          [2, 2, ok('a')],
          [3, 2, ok('b')],
          [4, 2, ok('c')],
        ],
        check: allOf(
          expectReplies([
            [7, ok('a')],
            [8, ok('b')],
            [9, ok('c')],
          ]),
          expectWaiting([], [7, 8, 9]),
        ),
        because: 'Match a waiting client to its entry by its index, not by its position in state.waiting.',
      }),
      appliedRow({
        name: "the result's value is the empty string",
        state: { waiting: [waiter(2, 2, 7)] },
        applied: [[2, 2, ok('')]],
        check: expectReplies([[7, ok('')]]),
        because: 'The client gets the result unchanged, whatever its value.',
      }),
    ],
  }));

test('sends heartbeats, and gives each command an entry and a waiter', async () => {
  await table({ rule: raftRules.heartbeats, rows: heartbeatRows });
  await table({ rule: raftRules.answers, rows: proposalRows });
});

interface StepDownExample {
  readonly name: string;
  readonly state: Partial<RaftState>;
  readonly afterwards?: Row['calls'];
  readonly check: Check;
  readonly because: string;
}

const indexPerPeer = (index: number): Record<string, number> => ({ S2: index, S3: index, S4: index, S5: index });

/** Drops the first call's return value, which is recorded as a reply to request 1 but goes to no client. */
const withoutFirstResult = (outcome: CallOutcome): CallOutcome => ({
  ...outcome,
  effects: outcome.effects.filter((effect) => effect.kind !== 'answer' || effect.id !== 1),
});

/**
 * Builds a row in which the leader steps down. The row calls `replicate` first, as a real leader does, because that
 * function may initialise `state.own`.
 */
const deposedRow = ({ name, state, afterwards = [], check, because }: StepDownExample): Row => ({
  name,
  state: { log: logOf(1), currentTerm: 2, role: 'leader', nextIndex: indexPerPeer(2), matchIndex: indexPerPeer(0) },
  calls: [
    { call: 'replicate', mayWait: true },
    {
      call: 'onSteppedDown',
      mayWait: true,
      sets: { log: logOf(1, 2, 2, 2), currentTerm: 3, role: 'follower', ...state },
    },
    ...afterwards,
  ],
  check: (outcomes) => check(outcomes.map(withoutFirstResult)),
  because,
  reasons: waitingReasons,
});

test("replies 'unknown' to waiting clients when it steps down", async () => {
  await table({
    rule: raftRules.unknownOutcome,
    rows: [
      deposedRow({
        name: 'one client waits',
        state: { waiting: [waiter(3, 2, 8)] },
        check: allOf(expectReplies([[8, unknownOutcome]]), expectWaiting([], [8])),
        because:
          "The next leader may commit or overwrite the client's entry, so reply that the outcome is unknown. The client then leaves state.waiting.",
      }),
      deposedRow({
        name: 'three clients wait',
        state: { waiting: [waiter(2, 2, 7), waiter(3, 2, 8), waiter(4, 2, 9)] },
        check: allOf(
          expectReplies([
            [7, unknownOutcome],
            [8, unknownOutcome],
            [9, unknownOutcome],
          ]),
          expectWaiting([], [7, 8, 9]),
        ),
        because: 'Reply to every waiting client that the outcome is unknown, and empty state.waiting.',
      }),
      deposedRow({
        name: 'no client is waiting',
        state: { waiting: [] },
        check: expectReplies([]),
        because: 'No client is waiting, so there is no reply to send.',
      }),
      deposedRow({
        name: "a waiting client's entry is applied after the leader steps down",
        state: { log: logOf(1, 2, 2), commitIndex: 3, lastApplied: 3, waiting: [waiter(3, 2, 8)] },
        afterwards: [
          {
            call: 'onApplied',
            mayWait: true,
            with: { index: 3, entry: { term: 2, command: { op: 'noop' } }, result: ok() } satisfies Applied,
          },
        ],
        check: expectReplies([[8, unknownOutcome]]),
        because:
          'The client must get "unknown" when the leader steps down, and no second reply when its entry is applied.',
      }),
    ],
  });
  await sample(oneReplyEach, 8);
});
