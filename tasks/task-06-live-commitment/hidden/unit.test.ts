// Calls the learner's handlers directly. propose must give each command an entry and a waiter, and replicate must reach
// every follower. Each waiting client gets one reply: its result when its entry is applied, or "unknown" when the
// leader steps down.

import { allOf, logOf, raftRules, sample, table, test } from '#harness/suite';
import type { Applied } from '#tasks/task-06-live-commitment';
import { ok, putCommand, unknownOutcome, waiter } from './calls.ts';
import { expectReplies, expectWaiting } from './checks.ts';
import { oneReplyEach } from './fuzz.ts';
import { appliedRow, deposedRow } from './rows.ts';
import { HEARTBEAT_DEADLINE_MS, heartbeatRow, LEADER_TERM, proposalRow, SILENCE_MS } from './sending-rows.ts';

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
  // No follower ever replies, which exposes a leader that waits for one follower before it sends to the next.
  await table({
    rule: raftRules.heartbeats,
    rows: [
      heartbeatRow({ serverCount: 5, reachesAllWithinMs: HEARTBEAT_DEADLINE_MS }),
      heartbeatRow({ serverCount: 7, reachesAllWithinMs: SILENCE_MS }),
    ],
  });
  // A waiter must have the index and the term of its own command's entry, also if commands are equal or overlap.
  await table({
    rule: raftRules.answers,
    rows: [
      proposalRow({ name: 'a client sends a command', tags: ['one-command'], commands: [putCommand('x')] }),
      proposalRow({
        name: 'three clients send commands, and the first two are equal',
        commands: ['x', 'x', 'y'].map(putCommand),
      }),
      proposalRow({
        name: 'more commands arrive while the first is written to disk',
        tags: ['overlapping-commands'],
        commands: ['x', 'y', 'z'].map(putCommand),
        eachCall: { defersWrites: true },
      }),
      proposalRow({
        name: "a client's message has an old term",
        commands: [putCommand('x')],
        eachCall: { with: { command: putCommand('x'), term: LEADER_TERM - 1 } },
        because:
          "A waiter has the term of its entry, which is the leader's currentTerm. Ignore a term that the client sends.",
      }),
    ],
  });
});

test("replies 'unknown' to waiting clients when it steps down", async () => {
  // Every waiting client must get "unknown" at once, and no second reply later.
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
  // Random leaders with up to 140 waiting clients apply some of their entries, and then step down.
  await sample(oneReplyEach, 8);
});
