// Calls onCommitAdvanced and onSteppedDown directly. Each committed entry must be applied once and in order, and a
// retried request must get its stored result without being executed again (Raft §8). Each waiting client gets one
// reply: the result of its own entry, or "unknown".

import { allOf, raftRules, sample, table, test } from '#harness/suite';
import type { Command, RaftState } from '#tasks/task-07-apply-channel';
import { cas, commitTo, entriesOf, fromClient, get, noopCommand } from './calls.ts';
import { set, stepDown, TIMERS_PER_CALL, timeToApply, waiter } from './calls.ts';
import { anyFailure, anyResult, applies, dropsNoRequest, expectReplies, found, hasSessions } from './checks.ts';
import { okNull, removesAnswered, repliesNoUnknown, unknownOutcome } from './checks.ts';
import { randomBacklog, randomCommits, randomSnapshot } from './fuzz.ts';
import { basicExamples, busyMachineRow, commitDuringApplyRow, deposedRow, deposedWhileApplyingRow } from './rows.ts';
import { followerAndLeaderRows, followerRow, idleLeaderRow, lateRetry, leaderRow } from './rows.ts';
import { replacedDuringApplyRow, retriedInTerm4, threeEntries } from './rows.ts';
import { buildSnapshotState, retriesAfterSnapshot, retryAfterSnapshotRow } from './snapshot-rows.ts';
import { snapshotAfterStepDownRow, snapshotDuringApplyRow } from './snapshot-rows.ts';
import type { Retry } from './snapshot-rows.ts';

test('applies each committed entry once and in order', async () => {
  const manyPuts = Array.from({ length: 110 }, (_, i) => set('x', i));
  // A follower or a leader must apply exactly the committed entries, whether commitIndex rises at once or in steps.
  await table({
    rule: raftRules.applying,
    rows: [
      // Short logs without sessions, committed at once or in steps.
      ...basicExamples.flatMap((example) => [followerRow(example), idleLeaderRow(example)]),
      followerRow({
        name: 'the log has an entry beyond commitIndex',
        log: [set('x', 1), set('x', 2), set('x', 3)],
        commits: [1, 2],
        results: [okNull, okNull],
        because: 'Entry 3 is not committed and may still be replaced, so it must not be applied.',
      }),
      followerRow({
        name: 'commitIndex has not moved',
        log: [set('x', 1), set('x', 2)],
        commits: [1, 1, 1],
        results: [okNull],
        because:
          "onCommitAdvanced may be called when commitIndex hasn't changed. Entry 1 must still be applied only once.",
      }),
      followerRow({
        name: 'nothing is committed',
        log: [set('x', 1)],
        commits: [0],
        results: [],
        because: 'Nothing is committed, so nothing is applied.',
      }),
      // Another handler runs while a command does: it reads lastApplied, or it raises commitIndex.
      ...[0, 1].map(busyMachineRow),
      ...[0, 1].map(commitDuringApplyRow),
      {
        name: `${manyPuts.length} entries are committed at once`,
        shown: [`onCommitAdvanced with commitIndex ${manyPuts.length}, and no further call`],
        state: { currentTerm: 2, log: entriesOf(manyPuts) },
        calls: [
          { ...commitTo(manyPuts.length), mayWait: true, timers: TIMERS_PER_CALL },
          ...timeToApply(manyPuts.length, 0),
        ],
        check: applies(
          entriesOf(manyPuts),
          manyPuts.map(() => okNull),
        ),
        because: 'Every committed entry must be applied, even if no further call comes.',
      },
    ],
  });
  // A snapshot overtakes the entry that is being applied. A solution that polls passes the entry to the state machine
  // one timer event later, so the rows try both 0 and 1 timers.
  const snapshot = await buildSnapshotState();
  await table({
    rule: raftRules.applying,
    rows: [1, 3].flatMap((index) => [0, 1].map((timers) => snapshotDuringApplyRow({ index, snapshot, timers }))),
  });
  // An uncommitted entry is replaced while a command runs, which exposes code that reads ahead of commitIndex.
  await table({ rule: raftRules.applying, rows: [0, 1].map(replacedDuringApplyRow) });
});

test('executes a request once even if the log contains duplicates', async () => {
  const otherClients = Array.from({ length: 70 }, (_, i) => fromClient(`c${i + 2}`, 1, set('x', 2)));
  const oneToNine = [1, 2, 3, 4, 5, 6, 7, 8, 9];
  await table({
    rule: raftRules.sessions,
    rows: [
      ...followerAndLeaderRows({
        name: 'a request and its retry',
        log: [set('x', 1), fromClient('c1', 1, cas('x', 1, 2)), fromClient('c1', 1, cas('x', 1, 2)), get('x')],
        results: [okNull, okNull, okNull, found(2)],
        because: "Entry 3 is a retry of entry 2: don't execute entry 3, and return the stored result of entry 2.",
      }),
      ...followerAndLeaderRows({
        name: "another client's command between a request and its retry",
        log: [
          fromClient('c1', 1, set('x', 'one')),
          fromClient('c2', 1, set('x', 'two')),
          fromClient('c1', 1, set('x', 'one')),
          get('x'),
        ],
        results: [okNull, okNull, okNull, found('two')],
        because: "c1's retry must not be executed again, or it would overwrite c2's later change.",
      }),
      ...followerAndLeaderRows(lateRetry),
      ...followerAndLeaderRows({
        name: 'a read and its retry',
        log: [set('x', 1), fromClient('c1', 1, get('x')), set('x', 2), fromClient('c1', 1, get('x')), noopCommand],
        results: [okNull, found(1), okNull, found(1), okNull],
        because: 'A retried read returns its original result, even if the value has changed since.',
      }),
      ...followerAndLeaderRows({
        name: 'a failed request and its retry',
        tags: ['failed-request'],
        log: [
          set('x', 1),
          fromClient('c1', 1, cas('x', 2, 3)),
          set('x', 2),
          fromClient('c1', 1, cas('x', 2, 3)),
          get('x'),
        ],
        results: [okNull, anyFailure, okNull, anyFailure, found(2)],
        because: 'A retry of a failed cas returns the original failure, even if the comparison would now succeed.',
      }),
      ...followerAndLeaderRows({
        name: 'three copies of a request',
        log: [
          fromClient('c1', 1, set('x', 1)),
          set('x', 2),
          fromClient('c1', 1, set('x', 1)),
          fromClient('c1', 1, set('x', 1)),
          get('x'),
        ],
        commits: [2, 5],
        results: [okNull, okNull, okNull, okNull, found(2)],
        because: 'A request is executed only once, even if the client retries it many times.',
      }),
      followerRow({
        name: 'a read and two retries',
        log: [set('x', 1), fromClient('c1', 1, get('x')), fromClient('c1', 1, get('x')), fromClient('c1', 1, get('x'))],
        results: [okNull, found(1), found(1), found(1)],
        because: 'A retry leaves the session unchanged, so every later retry gets the original result too.',
      }),
      followerRow({
        name: "a client's first request has seq 0",
        log: [fromClient('c1', 0, set('x', 1)), get('x')],
        results: [okNull, found(1)],
        because: 'A client without a session has no earlier request, so its request is executed whatever its seq is.',
      }),
      ...followerAndLeaderRows({
        name: 'a client sends the same command again with a new seq',
        log: [fromClient('c1', 1, set('x', 1)), set('x', 2), fromClient('c1', 2, set('x', 1)), get('x')],
        results: [okNull, okNull, okNull, found(1)],
        because: 'A new seq is a new request, so it is executed.',
      }),
      ...followerAndLeaderRows({
        name: 'another client with the same seq',
        log: [fromClient('c1', 1, set('x', 1)), fromClient('c2', 1, set('x', 2)), get('x')],
        results: [okNull, okNull, found(2)],
        because: 'Sequence numbers are per client: seq 1 of c2 and seq 1 of c1 are different requests.',
      }),
      ...followerAndLeaderRows({
        name: 'the same command twice, without clientId and seq',
        log: [set('x', 1), set('x', 2), set('x', 1), get('x')],
        results: [okNull, okNull, okNull, found(1)],
        because: 'A command without clientId and seq belongs to no session; each one is executed.',
      }),
      // A session must outlast the requests of many other clients.
      followerRow({
        name: 'seventy other clients between a request and its retry',
        log: [fromClient('c1', 1, set('x', 1)), ...otherClients, fromClient('c1', 1, set('x', 1)), get('x')],
        commits: [10, 20, 30, 40, 50, 60, 70, 73],
        results: [okNull, ...otherClients.map(() => okNull), okNull, found(2)],
        because:
          'Never drop a session: without the session, a retry looks like a new request. Real systems expire sessions and then reject the client (thesis §6.3).',
      }),
      ...followerAndLeaderRows({
        name: 'request 0 and its retry',
        tags: ['seq-zero'],
        log: [fromClient('c1', 0, set('x', 1)), set('x', 2), fromClient('c1', 0, set('x', 1)), get('x')],
        results: [okNull, okNull, okNull, found(2)],
        because: '0 is a valid seq, so entry 3 is a retry of entry 1.',
      }),
      ...followerAndLeaderRows({
        name: 'seq starts at 7 and has gaps',
        log: [
          fromClient('c1', 7, set('x', 7)),
          fromClient('c1', 9, set('x', 9)),
          set('x', 0),
          fromClient('c1', 9, set('x', 9)),
          fromClient('c1', 12, cas('x', 0, 12)),
          fromClient('c1', 12, cas('x', 0, 12)),
          get('x'),
        ],
        results: [okNull, okNull, okNull, okNull, okNull, okNull, found(12)],
        because: 'Any higher seq is a new request, even after a gap. The same seq is a retry.',
      }),
      ...followerAndLeaderRows({
        name: 'a retry of request 10, after requests 1 to 9',
        log: [
          ...oneToNine.map((seq) => fromClient('c1', seq, set('x', seq))),
          fromClient('c1', 10, cas('x', 9, 10)),
          fromClient('c1', 10, cas('x', 9, 10)),
        ],
        results: [...oneToNine.map(() => okNull), okNull, okNull],
        because: "Request 10 is the client's latest, so its retry must get the stored result.",
      }),
    ],
  });
});

test("skips a request whose seq is lower than the client's latest seq", async () => {
  // An old request may report any result, so a later read shows whether it was executed.
  await table({
    rule: raftRules.sessions,
    rows: [
      ...followerAndLeaderRows({
        name: 'a duplicate of request 1 arrives after request 2',
        log: [
          fromClient('c1', 1, set('x', 1)),
          fromClient('c1', 2, set('x', 2)),
          fromClient('c1', 1, set('x', 1)),
          get('x'),
        ],
        results: [okNull, okNull, anyResult, found(2)],
        because: 'The client has moved on to request 2, so this late copy of request 1 is not executed.',
      }),
      ...followerAndLeaderRows({
        name: 'request 2 is in the log before request 1',
        log: [fromClient('c1', 2, set('x', 2)), fromClient('c1', 1, set('x', 1)), get('x')],
        results: [okNull, anyResult, found(2)],
        because:
          "A request with a lower seq than the client's latest is never executed, even if it is not a duplicate.",
      }),
      ...followerAndLeaderRows({
        name: 'request 2 arrives after requests 1 and 3',
        log: [
          fromClient('c1', 1, set('x', 1)),
          fromClient('c1', 3, set('x', 3)),
          fromClient('c1', 2, set('x', 2)),
          get('x'),
        ],
        results: [okNull, okNull, anyResult, found(3)],
        because:
          'The client abandoned request 2 and sent request 3. A seq below the latest is never executed, even if it has no saved result.',
      }),
      ...followerAndLeaderRows({
        name: 'request 2 arrives after request 3, which was a no-op',
        log: [
          fromClient('c1', 1, set('x', 1)),
          fromClient('c1', 3, noopCommand),
          fromClient('c1', 2, set('x', 2)),
          get('x'),
        ],
        results: [okNull, okNull, anyResult, found(1)],
        because:
          'The no-op has a clientId and seq 3, so it updates the session. The late request 2 must not be executed.',
      }),
      ...followerAndLeaderRows({
        name: 'request 0 comes after request 1',
        tags: ['seq-zero'],
        log: [fromClient('c1', 1, set('x', 1)), fromClient('c1', 0, set('x', 0)), get('x')],
        results: [okNull, anyResult, found(1)],
        because: '0 is a valid seq. Entry 2 belongs to a session whose latest seq is 1, so it is not executed.',
      }),
      ...followerAndLeaderRows({
        name: 'a duplicate of an old request, and then a retry of the latest request',
        log: [
          fromClient('c1', 1, set('x', 1)),
          fromClient('c1', 2, cas('x', 1, 2)),
          fromClient('c1', 1, set('x', 1)),
          fromClient('c1', 2, cas('x', 1, 2)),
          get('x'),
        ],
        results: [okNull, okNull, anyResult, okNull, found(2)],
        because:
          'The old duplicate must not change the session, so the retry of request 2 still gets its stored result.',
      }),
      ...followerAndLeaderRows({
        name: 'two old requests, and then a new request',
        log: [
          fromClient('c1', 3, set('x', 3)),
          fromClient('c1', 1, set('x', 1)),
          fromClient('c1', 2, set('x', 2)),
          fromClient('c1', 4, get('x')),
        ],
        results: [okNull, anyResult, anyResult, found(3)],
        because: "An old request must not lower the session's seq, so neither request 1 nor request 2 is executed.",
      }),
    ],
  });
  // Random logs with retries, committed in random steps.
  await sample(randomCommits, 6);
  // One commit covers the requests of over a hundred clients, and retries of the earliest of them.
  await sample(randomBacklog, 1);
});

test('keeps sessions in state.sessions across role changes and snapshots', async () => {
  // Both a follower and a leader must record sessions in state.sessions, and a change of role must keep them.
  await table({
    rule: raftRules.sessions,
    rows: [
      {
        name: "a follower applies a client's request",
        tags: ['sessions-in-state'],
        state: { currentTerm: 2, role: 'follower', leaderId: 'S2', log: entriesOf([fromClient('c1', 1, set('x', 1))]) },
        calls: [commitTo(1)],
        check: hasSessions,
        because:
          'Sessions are replicated state. Keep them in state.sessions, so that they are copied along with the state machine.',
      },
      {
        name: "the leader applies a client's request",
        tags: ['sessions-in-state'],
        state: {
          currentTerm: 2,
          role: 'leader',
          leaderId: 'S1',
          log: entriesOf([fromClient('c1', 1, set('x', 1))]),
          waiting: [waiter(1, 2, 101)],
        },
        calls: [commitTo(1)],
        check: hasSessions,
        because:
          'Sessions are replicated state. Keep them in state.sessions, so that they are copied along with the state machine.',
      },
      {
        name: 'a leader executes a request and steps down; then the retry is committed',
        tags: ['retry-after-role-change'],
        state: {
          currentTerm: 2,
          role: 'leader',
          log: entriesOf(lateRetry.log),
          waiting: [waiter(1, 2, 101)],
        },
        calls: [commitTo(1), stepDown, commitTo(2), commitTo(4)],
        check: applies(entriesOf(lateRetry.log), lateRetry.results),
        because: 'Sessions survive a change of leader, so the request must not be executed again.',
      },
      {
        name: 'a follower executes a request and becomes leader; then the retry arrives',
        tags: ['retry-after-role-change'],
        state: { currentTerm: 2, role: 'follower', log: retriedInTerm4.slice(0, 2) },
        calls: [
          commitTo(1),
          {
            ...commitTo(4),
            sets: {
              role: 'leader',
              currentTerm: 4,
              leaderId: 'S1',
              log: retriedInTerm4,
              commitIndex: 4,
              waiting: [waiter(3, 4, 103)],
            },
          },
        ],
        check: allOf(applies(retriedInTerm4, lateRetry.results), expectReplies([[103, okNull]])),
        because:
          'A server must record sessions as a follower too, so that it can answer a retry with the stored result once it leads.',
      },
    ],
  });
  // A snapshot replaces state.sessions while an entry is being applied. Its sessions must decide what is a retry.
  const snapshotCases: (readonly [Retry, Partial<RaftState>])[] = [];
  for (const retry of retriesAfterSnapshot) snapshotCases.push([retry, await buildSnapshotState(retry.log)]);
  await table({
    rule: raftRules.sessions,
    rows: [0, 1].flatMap((timers) =>
      snapshotCases.map(([retry, snapshot]) => retryAfterSnapshotRow({ ...retry, snapshot, timers })),
    ),
  });
  // Random logs with retries, in which a snapshot is installed at a random entry.
  await sample(randomSnapshot, 2);
  // A stored result, like a new one, may go only to the client whose entry was applied.
  await table({
    rule: raftRules.answers,
    rows: [
      {
        name: "another client's retry has replaced the entry for which a client waits",
        state: { currentTerm: 4, role: 'follower', log: retriedInTerm4, waiting: [waiter(3, 2, 103)] },
        calls: [commitTo(4)],
        check: expectReplies([], [[103, anyFailure]]),
        because: "Entry 3 is a retry, but not this client's entry. So the client must not get the stored result.",
      },
    ],
  });
});

test('sends each waiting client the result of its own entry', () =>
  table({
    rule: raftRules.answers,
    rows: [
      // The short logs of the first test, with a client waiting for each entry.
      ...basicExamples.map((example) =>
        leaderRow({
          ...example,
          tags: ['own-entries'],
          because: 'When an entry is applied, its client must get the result once, and leave state.waiting.',
        }),
      ),
      {
        name: "one client's entry is committed, and another client's entry is not",
        tags: ['own-entries'],
        state: {
          currentTerm: 2,
          role: 'leader',
          log: entriesOf([get('x'), get('x'), get('x')]),
          waiting: [waiter(3, 2, 103), waiter(1, 2, 101)],
        },
        calls: [commitTo(2)],
        check: allOf(
          applies(entriesOf([get('x'), get('x')]), [okNull, okNull]),
          expectReplies([[101, okNull]]),
          dropsNoRequest([103]),
          removesAnswered,
        ),
        because:
          'Entries 1 and 2 must be applied, and the client of entry 1 must get its result. The client of entry 3 must keep waiting.',
      },
      {
        name: 'entry 2 of term 2 was overwritten by entry 2 of term 3',
        state: {
          currentTerm: 3,
          role: 'follower',
          log: [...entriesOf([set('x', 'a')]), ...entriesOf([get('x')], 3)],
          waiting: [waiter(2, 2, 102)],
        },
        calls: [commitTo(2)],
        check: expectReplies([], [[102, anyFailure]]),
        because:
          "A different entry replaced this client's entry at the same index, so the client must not get the new entry's result.",
      },
      {
        name: 'entry 2 of term 3 was overwritten by an entry of an earlier term',
        state: {
          currentTerm: 4,
          role: 'follower',
          log: entriesOf([set('x', 'a'), get('x')], 1),
          waiting: [waiter(2, 3, 102)],
        },
        calls: [commitTo(2)],
        check: expectReplies([], [[102, anyFailure]]),
        because: 'An entry with a different term is a different entry, even if its term is earlier (Fig. 8).',
      },
      {
        name: "two clients wait for index 2; the second client's entry has replaced the first client's entry",
        state: {
          currentTerm: 4,
          role: 'leader',
          log: [...entriesOf([set('x', 'a')]), ...entriesOf([get('x')], 4)],
          waiting: [waiter(2, 2, 102), waiter(2, 4, 104)],
        },
        calls: [commitTo(2)],
        check: expectReplies([[104, found('a')]], [[102, anyFailure]]),
        because: 'Entry 2 of term 4 belongs to the second client, so only that client gets the result.',
      },
      {
        name: 'two clients wait for index 2, and the newer client comes first in state.waiting',
        state: {
          currentTerm: 4,
          role: 'leader',
          log: [...entriesOf([set('x', 'a')]), ...entriesOf([get('x')], 4)],
          waiting: [waiter(2, 4, 104), waiter(2, 2, 102)],
        },
        calls: [commitTo(2)],
        check: expectReplies([[104, found('a')]], [[102, anyFailure]]),
        because: "Index and term together identify a client's entry, regardless of the order of state.waiting.",
      },
      {
        name: 'state.waiting is not sorted by index',
        state: {
          currentTerm: 2,
          role: 'leader',
          log: entriesOf([set('x', 'a'), get('x'), cas('x', 'b', 'c')]),
          waiting: [waiter(3, 2, 103), waiter(1, 2, 101), waiter(2, 2, 102)],
        },
        calls: [commitTo(3)],
        check: allOf(
          expectReplies([
            [101, okNull],
            [102, found('a')],
            [103, anyFailure],
          ]),
          removesAnswered,
        ),
        because: 'Match a waiting client to its entry by index and term, not by its position in state.waiting.',
      },
      {
        name: "the applied entry has the client's term, but a different index",
        state: {
          currentTerm: 2,
          role: 'leader',
          log: entriesOf([set('x', 'a'), get('x')]),
          waiting: [waiter(2, 2, 102)],
        },
        calls: [commitTo(1)],
        check: allOf(expectReplies([]), dropsNoRequest([102])),
        because: 'The client waits for entry 2, so it must not get the result of entry 1, even though the terms match.',
      },
      {
        name: "a client's command fails in the state machine",
        state: {
          currentTerm: 2,
          role: 'leader',
          log: entriesOf([set('x', 'a'), cas('x', 'b', 'c')]),
          waiting: [waiter(2, 2, 102)],
        },
        calls: [commitTo(2)],
        check: allOf(expectReplies([[102, anyFailure]]), repliesNoUnknown),
        because:
          'A failure is a result too, so the client must get it. "unknown" would mean that the command may have taken effect.',
      },
      {
        name: "a client's entry was overwritten, and state.waiting is checked after the new entry is applied",
        state: { currentTerm: 3, role: 'follower', log: entriesOf([set('x', 'a')], 3), waiting: [waiter(1, 2, 101)] },
        calls: [commitTo(1)],
        check: allOf(expectReplies([], [[101, anyFailure]]), removesAnswered),
        because: 'A client that gets "unknown" must leave state.waiting too, or it could get a second reply.',
      },
      {
        name: "a client's entry was overwritten, and the client still needs a reply",
        state: { currentTerm: 3, role: 'follower', log: entriesOf([set('x', 'a')], 3), waiting: [waiter(1, 2, 101)] },
        calls: [commitTo(1)],
        check: dropsNoRequest([101]),
        because: 'A client may leave state.waiting only with a reply, even if its entry was replaced.',
      },
    ],
  }));

test("replies 'unknown' to waiting clients when it steps down", async () => {
  // Each client must get exactly one reply, whether its entry is committed before the step-down, after it, or never.
  await table({
    rule: raftRules.unknownOutcome,
    rows: [
      deposedRow({
        name: 'one client waits for an entry that is not committed',
        tags: ['uncommitted-waiters'],
        state: {
          log: entriesOf(Array<Command>(10).fill(noopCommand)),
          commitIndex: 9,
          lastApplied: 9,
          waiting: [waiter(10, 2, 110)],
        },
        check: allOf(expectReplies([[110, unknownOutcome]]), removesAnswered),
        because:
          "The next leader may commit or overwrite the client's entry, so reply that the outcome is unknown. The client then leaves state.waiting.",
      }),
      deposedRow({
        name: 'three clients wait for entries that are not committed',
        tags: ['uncommitted-waiters'],
        state: { waiting: [waiter(1, 2, 101), waiter(2, 2, 102), waiter(3, 2, 103)] },
        check: allOf(
          expectReplies([
            [101, unknownOutcome],
            [102, unknownOutcome],
            [103, unknownOutcome],
          ]),
          removesAnswered,
        ),
        because: 'Reply to every waiting client that the outcome is unknown, and empty state.waiting.',
      }),
      deposedRow({
        name: "one client's entry is committed before the leader steps down, and another's is not",
        state: { waiting: [waiter(1, 2, 101), waiter(3, 2, 103)] },
        calls: [commitTo(2), stepDown],
        check: allOf(
          expectReplies([
            [101, okNull],
            [103, unknownOutcome],
          ]),
          removesAnswered,
        ),
        because:
          'The first client must get its result when entry 1 is applied. The other must get "unknown" when the leader steps down.',
      }),
      deposedRow({
        name: 'no client is waiting',
        state: { waiting: [] },
        check: expectReplies([]),
        because: 'No client is waiting, so there is no reply to send.',
      }),
      deposedRow({
        name: "a waiting client's entry is committed after the leader steps down",
        state: { waiting: [waiter(3, 2, 103)] },
        calls: [stepDown, commitTo(3)],
        check: allOf(applies(threeEntries, [okNull, okNull, found(2)]), expectReplies([[103, unknownOutcome]])),
        because:
          'The client must get "unknown" when the leader steps down, and no second reply when its entry is applied.',
      }),
      // The step-down comes at several points while three entries are being applied.
      ...[0, 1, 2, 3].map(deposedWhileApplyingRow),
    ],
  });
  // A step-down must not let a second command start while the first still runs.
  await table({
    rule: raftRules.applying,
    rows: [
      deposedRow({
        name: 'the leader steps down while it applies an entry, and then learns of more commits',
        tags: ['overlapping-calls'],
        calls: [{ ...commitTo(1), mayWait: true, timers: 0 }, { ...stepDown, mayWait: true, timers: 0 }, commitTo(3)],
        check: applies(threeEntries, [okNull, okNull, found(2)]),
        because: "A step-down doesn't stop the state machine, which must still get one entry at a time.",
      }),
    ],
  });
  // A client of a committed entry must get a reply even if a snapshot then skips that entry.
  await table({ rule: raftRules.unknownOutcome, rows: [snapshotAfterStepDownRow(await buildSnapshotState())] });
});
