// Calls the leader's four functions directly, starting with becomeLeader, and plays the follower S2. Every
// AppendEntries must agree with the leader's log. matchIndex may count only what a reply of this term has confirmed,
// nextIndex must stay above it, and a higher term must make the leader step down (Raft §5.1, §5.3).

import { figure7, logOf, overlapping, raftRules, results, table, test, type Call } from '#harness/suite';
import { appendEntries, backlog, becomeLeader, clientPut, confirmEntry1, emptyFollowerCatchesUp } from './calls.ts';
import { heartbeat, logInTerm2, logInTerm4, putXInTerm2, replyTo } from './calls.ts';
import { appended, leaderCommitIs, matchIndexAtMost, matchIndexIs, matchIndexStays } from './checks.ts';
import { nextIsAboveMatch, persistsTerm, prevIndexBetween, probesBetween } from './checks.ts';
import { progressIsReset, returnsMessage, sendsEntry, wellFormed } from './checks.ts';
import { backlogRows, figure7Row, leaderRow, nextMessageRows, reelectedRow } from './rows.ts';

test('resets nextIndex and matchIndex after every election', () =>
  table({
    rule: raftRules.leaderStart,
    rows: [
      leaderRow({
        name: 'a log of three entries',
        log: logOf(1, 1, 2),
        term: 3,
        calls: [],
        checks: [progressIsReset],
        because:
          'A new leader sets nextIndex to its last index + 1, and matchIndex to 0 because no follower has confirmed anything yet.',
      }),
      leaderRow({
        name: 'an empty log',
        log: [],
        term: 1,
        calls: [],
        checks: [progressIsReset],
        because: 'With an empty log, nextIndex starts at 1 and matchIndex at 0.',
      }),
      leaderRow({
        name: 'this server was the leader in an earlier term',
        log: logOf(1, 1, 2),
        term: 5,
        extraState: { nextIndex: { S2: 9, S3: 2 }, matchIndex: { S2: 8, S3: 1 } },
        calls: [],
        checks: [progressIsReset],
        because:
          "Reset nextIndex and matchIndex after every election: another leader may have truncated the followers' logs.",
      }),
      leaderRow({
        name: 'this server knows that two entries are committed',
        log: logOf(1, 1, 2),
        term: 3,
        extraState: { commitIndex: 2 },
        calls: [],
        checks: [progressIsReset],
        because:
          'A committed entry is on a majority, but not necessarily on every follower, so matchIndex still starts at 0.',
      }),
      leaderRow({
        name: 'this server was the leader in an earlier term, and its disk is slow',
        log: logOf(1, 1, 2),
        term: 5,
        extraState: { nextIndex: { S2: 3, S3: 2 }, matchIndex: { S2: 2, S3: 1 } },
        election: { ...becomeLeader, mayWait: true, defersWrites: true },
        calls: [],
        checks: [progressIsReset],
        because: 'A new leader uses nextIndex and matchIndex at once, so reset them without waiting for a write.',
      }),
    ],
  }));

test("appends a client's command with the leader's current term", () =>
  table({
    rule: raftRules.ownTerm,
    rows: [
      leaderRow({
        name: "the client's message has no term",
        inputs: { foreignTerms: [null, 2] },
        log: logOf(1, 2),
        term: 4,
        calls: [clientPut('x')],
        checks: [appended(logOf(1, 2), 4, 'x')],
        because: "A new entry gets the leader's current term, regardless of the previous entry's term.",
      }),
      leaderRow({
        name: "the client's message has the stale term 2",
        inputs: { foreignTerms: [2] },
        log: logOf(1, 2),
        term: 4,
        calls: [clientPut('x', { term: 2 })],
        checks: [appended(logOf(1, 2), 4, 'x')],
        because:
          "The entry's term must come from the leader, not from the client. Otherwise two leaders could create entries with the same term and break Log Matching.",
      }),
      leaderRow({
        name: "the client's message has the made-up term 99",
        inputs: { foreignTerms: [99, 2] },
        log: logOf(1, 2),
        term: 4,
        calls: [clientPut('x', { term: 99 })],
        checks: [appended(logOf(1, 2), 4, 'x')],
        because:
          "A new entry gets the leader's current term. A higher term would wrongly make this log the most up-to-date in elections.",
      }),
      leaderRow({
        name: 'the first entry in an empty log',
        inputs: { foreignTerms: [0] },
        log: [],
        term: 1,
        calls: [clientPut('x', { term: 0, clientId: 'C1', seq: 1 })],
        checks: [appended([], 1, 'x')],
        because: "The new entry holds the client's command and the leader's current term.",
      }),
      leaderRow({
        name: 'two commands, one after the other',
        inputs: { foreignTerms: [1, 7] },
        log: logOf(1),
        term: 2,
        calls: [clientPut('x', { term: 1 }), clientPut('y', { term: 7 })],
        checks: [appended(logOf(1), 2, 'x', 'y')],
        because: 'Each command becomes a separate entry, in order of arrival.',
      }),
      leaderRow({
        name: 'the command is a get',
        log: [],
        term: 1,
        calls: [{ call: 'onClientCommand', with: { command: { op: 'get', key: 'x' } } }],
        leaves: { log: [{ term: 1, command: { op: 'get', key: 'x' } }] },
        because: 'Every command becomes an entry, even if it only reads.',
      }),
      leaderRow({
        name: 'no follower has confirmed the new entry yet',
        log: logOf(1),
        term: 2,
        calls: [clientPut('x', { term: 7 })],
        leaves: { currentTerm: 2, commitIndex: 0 },
        checks: [matchIndexStays()],
        because: "A client's command adds an entry. It changes neither currentTerm, commitIndex nor matchIndex.",
      }),
      leaderRow({
        name: 'the leader may send the new entry at once',
        log: logOf(1),
        term: 2,
        calls: [clientPut('x')],
        checks: [wellFormed],
        because: "Every AppendEntries must match the leader's state and log, as a heartbeat does.",
      }),
      leaderRow({
        name: 'a command arrives, and S1 stops being the leader right afterwards',
        log: logOf(1),
        term: 2,
        calls: [
          overlapping(clientPut('x')),
          // A dummy call, which changes the state and lets a waiting `onClientCommand` continue.
          {
            call: 'parts.machine.newMachine',
            sets: { role: 'follower', currentTerm: 3, votedFor: null, log: logOf(1, 3) },
          },
        ],
        checks: [appended(logOf(1, 3), 3)],
        shown: [
          'S1 leads term 2, with the log [1]',
          'onClientCommand',
          'before any write or timer finishes, S1 becomes a follower in term 3, with the log [1 3]',
        ],
        because:
          'Only a leader creates entries. If your code waits before appending, check afterwards that this server still leads the same term.',
      }),
    ],
  }));

test("builds AppendEntries from the follower's nextIndex", async () => {
  // A correct heartbeat may be empty, so only the later rows with replies can require that an entry is sent.
  await table({
    rule: raftRules.previousEntry,
    rows: [
      leaderRow({
        name: "the first heartbeat when the leader's log is empty",
        tags: ['empty-log'],
        log: [],
        term: 1,
        calls: [heartbeat],
        checks: [returnsMessage, wellFormed, prevIndexBetween(0, 0)],
        because:
          "A message has the leader's term, id and commitIndex. At the start of the log, prevLogIndex and prevLogTerm are 0.",
      }),
      leaderRow({
        name: 'the first heartbeat',
        log: logOf(1, 1, 2),
        term: 3,
        calls: [heartbeat],
        checks: [returnsMessage, prevIndexBetween(3, 3)],
        because:
          "A new leader assumes that a follower has all of the leader's entries, until that follower rejects an AppendEntries.",
      }),
      leaderRow({
        name: "the leader's last entry is from an earlier term",
        log: logOf(1, 1, 2),
        term: 4,
        calls: [heartbeat],
        checks: [wellFormed],
        because:
          "The message has the leader's currentTerm and commitIndex, but prevLogTerm is the term of the entry at prevLogIndex.",
      }),
      // No two entries have the same term, so a prevLogTerm from the wrong index is noticed.
      ...[4, 3, 2, 1].map((nextIndex) =>
        leaderRow({
          name: `the log has four entries, and nextIndex[S2] is ${nextIndex}`,
          log: logOf(1, 2, 4, 5),
          term: 6,
          calls: [{ ...heartbeat, sets: { nextIndex: { S2: nextIndex, S3: 5 } } }],
          checks: [returnsMessage, wellFormed],
          because: 'prevLogIndex and prevLogTerm must describe the entry just before the first entry in the message.',
        }),
      ),
      leaderRow({
        name: 'both followers have all three entries, and two are committed',
        log: logOf(1, 1, 2),
        term: 3,
        extraState: { commitIndex: 2 },
        calls: [{ ...heartbeat, sets: { matchIndex: { S2: 3, S3: 3 } } }],
        checks: [returnsMessage, leaderCommitIs(2)],
        because: "Followers learn which entries are committed from leaderCommit, which is the leader's commitIndex.",
      }),
      leaderRow({
        name: 'S2 lacks a long log',
        log: backlog,
        term: 2,
        calls: [{ ...heartbeat, sets: { nextIndex: { S2: 1, S3: backlog.length + 1 } } }],
        checks: [wellFormed],
        shown: ['S1 leads term 2 with 130 entries, and nextIndex[S2] is 1', 'makeAppendEntries("S2")'],
        because:
          'A message may carry only some of the missing entries, but its first entry must come right after prevLogIndex.',
      }),
      leaderRow({
        name: 'S1 leads again, and another leader has replaced its last entry',
        log: logOf(1, 1, 2),
        term: 3,
        calls: [heartbeat, { ...becomeLeader, sets: { currentTerm: 5, log: logOf(1, 1, 4) } }, heartbeat],
        checks: [returnsMessage, wellFormed],
        because: 'A message describes the log as it is now. The entries from an earlier leadership may be gone.',
      }),
    ],
  });
  // A finished solution may send missing entries from its reply handler, and step 4 tests that. Until that handler is
  // written, only the heartbeat can follow nextIndex, unless the solution keeps its guess in `state.own`. So this row
  // runs only if a trial with a reply throws.
  const rule = raftRules.previousEntry;
  const log = logOf(1, 1, 2);
  const example = leaderRow({
    name: 'the log has three entries, and S2 seems to lack the last two',
    log,
    term: 3,
    calls: [{ ...heartbeat, sets: { nextIndex: { S2: 2, S3: 4 } } }],
    checks: [
      (outcomes) =>
        Object.keys(outcomes.at(-1)?.state.own ?? {}).length > 0 ? undefined : probesBetween(0, 1, 1)(outcomes),
    ],
    because: 'nextIndex[S2] is 2, so the message must offer the log from entry 2 on, and name the entry before that.',
  });
  const calls = [becomeLeader, heartbeat, replyTo(appendEntries(3, log, 3), true)];
  await results({ rule, state: example.state ?? {}, calls }).catch(() => table({ rule, rows: [example] }));
});

test('advances after a success and goes back after a rejection', () =>
  table({
    rule: raftRules.replication,
    rows: [
      leaderRow({
        name: 'a heartbeat succeeds',
        tags: ['prompt-reply'],
        log: logOf(1, 1),
        term: 2,
        calls: [heartbeat, replyTo(appendEntries(2, logOf(1, 1), 2), true)],
        checks: [matchIndexIs(2), matchIndexStays('S3')],
        because:
          "A successful reply from S2 confirms S2's log up to prevLogIndex. The reply confirms nothing about S3.",
      }),
      leaderRow({
        name: 'a request with one entry succeeds',
        tags: ['prompt-reply'],
        log: logOf(1),
        term: 2,
        calls: [
          ...confirmEntry1,
          clientPut('x'),
          heartbeat,
          replyTo(appendEntries(2, logOf(1), 1, [putXInTerm2]), true),
        ],
        checks: [matchIndexIs(2)],
        because: "The reply confirms S2's log up to prevLogIndex, plus the one entry in the request.",
      }),
      leaderRow({
        name: 'a heartbeat is rejected',
        log: logOf(1, 1, 1),
        term: 2,
        calls: [heartbeat, replyTo(appendEntries(2, logOf(1, 1, 1), 3), false)],
        checks: [matchIndexStays()],
        because: 'A rejection confirms no entry, so it must not change matchIndex.',
      }),
      // Each follower of Fig. 7 rejects every probe above its last matching index, without a hint.
      ...(['a', 'b', 'c', 'd', 'e', 'f'] as const).map(figure7Row),
      // A first rejection may carry a hint: the conflicting term and its first index, or the end of the log.
      ...(
        [
          ['a', { conflictIndex: 10 }],
          ['b', { conflictIndex: 5 }],
          ['e', { conflictIndex: 8 }],
          ['f', { conflictTerm: 3, conflictIndex: 7 }],
        ] as const
      ).map(([letter, hint]) =>
        leaderRow({
          name: `the follower has log (${letter}) of Raft Fig. 7, and its rejection includes a conflict hint`,
          log: figure7.leader,
          term: 8,
          calls: [heartbeat, replyTo(appendEntries(8, figure7.leader, 10), false, hint), heartbeat],
          checks: [probesBetween(0, 9)],
          because:
            'prevLogIndex 10 was rejected, so the next attempt needs a lower one, whether or not the leader uses the hint.',
        }),
      ),
      // The messages that follow a reply, with and without new commands.
      ...nextMessageRows,
      reelectedRow({
        name: 'S2 confirms entry 2',
        calls: [replyTo(appendEntries(4, logInTerm4, 2), true)],
        checks: [matchIndexAtMost(2)],
        because: "S2's confirmations from term 2 don't hold in term 4, so matchIndex[S2] must not go beyond entry 2.",
      }),
      reelectedRow({
        name: 'S2 rejects prevLogIndex 2',
        calls: [replyTo(appendEntries(4, logInTerm4, 2), false), heartbeat],
        checks: [probesBetween(0, 1)],
        because:
          "A rejection in the current term must lower prevLogIndex. S2's confirmations from term 2 don't hold in term 4.",
      }),
      leaderRow({
        name: 'S2 rejected prevLogIndex 5 in term 2; S1 now leads term 4 with the same log, and S2 rejects it again',
        log: logInTerm2,
        term: 2,
        calls: [
          heartbeat,
          replyTo(appendEntries(2, logInTerm2, 5), false),
          { ...becomeLeader, sets: { role: 'leader', currentTerm: 4 } },
          heartbeat,
          replyTo(appendEntries(4, logInTerm2, 5), false),
          heartbeat,
        ],
        checks: [probesBetween(0, 4)],
        because:
          'A rejection in the current term must lower prevLogIndex, even if S2 rejected the same index in an earlier term.',
      }),
      // Logs of 130 and 1,100 entries, for a leader that limits the size of its messages.
      ...backlogRows,
      leaderRow({
        name: 'S2 rejects two messages, and then accepts both entries at once',
        log: logOf(1, 1),
        term: 2,
        calls: [
          heartbeat,
          replyTo(appendEntries(2, logOf(1, 1), 2), false),
          heartbeat,
          replyTo(appendEntries(2, logOf(1, 1), 1, logOf(1, 1).slice(1)), false),
          heartbeat,
          replyTo(appendEntries(2, logOf(1, 1), 0, logOf(1, 1)), true),
        ],
        checks: [nextIsAboveMatch],
        because: 'One success can confirm several entries. nextIndex must move past all of them.',
      }),
      leaderRow({
        name: 'a rejection arrives after S2 has confirmed entry 1',
        log: logOf(1),
        term: 2,
        calls: [...emptyFollowerCatchesUp, replyTo(appendEntries(2, logOf(1), 1), false)],
        checks: [matchIndexStays()],
        because: 'A rejection does not take back what S2 has confirmed, so it must not change matchIndex.',
      }),
    ],
  }));

test('sets matchIndex from the request that succeeded', () =>
  table({
    rule: raftRules.replication,
    rows: [
      leaderRow({
        name: 'two commands arrive while a heartbeat is in flight',
        tags: ['delayed-or-repeated-reply'],
        log: logOf(1),
        term: 2,
        calls: [heartbeat, clientPut('x'), clientPut('y'), replyTo(appendEntries(2, logOf(1), 1), true)],
        checks: [matchIndexIs(1)],
        because: 'The heartbeat was sent when the log ended at entry 1, so its reply confirms only entry 1.',
      }),
      leaderRow({
        name: 'another command arrives while entry 2 is in flight',
        tags: ['delayed-or-repeated-reply'],
        log: logOf(1),
        term: 2,
        calls: [
          ...confirmEntry1,
          clientPut('x'),
          heartbeat,
          clientPut('y'),
          replyTo(appendEntries(2, logOf(1), 1, [putXInTerm2]), true),
        ],
        checks: [matchIndexIs(2)],
        because: 'The request carried only entry 2. Entry 3 was appended while the request was in flight.',
      }),
      leaderRow({
        name: 'the same successful reply arrives twice',
        tags: ['delayed-or-repeated-reply'],
        log: logOf(1),
        term: 2,
        calls: [
          ...confirmEntry1,
          clientPut('x'),
          heartbeat,
          replyTo(appendEntries(2, logOf(1), 1, [putXInTerm2]), true),
          replyTo(appendEntries(2, logOf(1), 1, [putXInTerm2]), true),
        ],
        checks: [matchIndexIs(2)],
        because: 'A duplicate reply confirms nothing new: the request still carried one entry after entry 1.',
      }),
      leaderRow({
        name: 'the reply for entry 2 arrives after another command and heartbeat',
        tags: ['delayed-or-repeated-reply'],
        log: logOf(1),
        term: 2,
        calls: [
          ...confirmEntry1,
          clientPut('x'),
          heartbeat,
          clientPut('y'),
          heartbeat,
          replyTo(appendEntries(2, logOf(1), 1, [putXInTerm2]), true),
        ],
        checks: [matchIndexAtMost(2)],
        because: 'A reply confirms only its own request, even if the leader has sent more entries since.',
      }),
    ],
  }));

test('keeps its progress when a reply is late or duplicated', () =>
  table({
    rule: raftRules.replication,
    rows: [
      leaderRow({
        name: 'the reply to an old heartbeat arrives after the reply that confirmed entry 2',
        tags: ['late-confirmation'],
        log: logOf(1),
        term: 2,
        calls: [
          ...confirmEntry1,
          clientPut('x'),
          heartbeat,
          replyTo(appendEntries(2, logOf(1), 1, [putXInTerm2]), true),
          replyTo(appendEntries(2, logOf(1), 1), true),
          heartbeat,
        ],
        checks: [matchIndexIs(2), nextIsAboveMatch, prevIndexBetween(2, 2)],
        because:
          'Replies may arrive out of order. S2 still holds entry 2, so neither matchIndex nor nextIndex may decrease.',
      }),
      leaderRow({
        name: 'an old rejection arrives after a successful reply',
        tags: ['late-refusal'],
        log: logOf(1),
        term: 2,
        calls: [...emptyFollowerCatchesUp, replyTo(appendEntries(2, logOf(1), 1), false), heartbeat],
        checks: [matchIndexIs(1), nextIsAboveMatch, prevIndexBetween(1, 1)],
        because:
          'S2 sent this rejection while its log was empty. S2 has confirmed entry 1 since then, so the rejection is stale and must change neither index.',
      }),
      leaderRow({
        name: 'two late rejections, and then a command',
        tags: ['late-refusal'],
        log: logOf(1),
        term: 2,
        calls: [
          ...emptyFollowerCatchesUp,
          replyTo(appendEntries(2, logOf(1), 1), false),
          replyTo(appendEntries(2, logOf(1), 1), false),
          clientPut('x'),
          heartbeat,
        ],
        checks: [matchIndexIs(1), nextIsAboveMatch, sendsEntry(2)],
        because: 'S2 has confirmed entry 1, so nextIndex must stay above 1, and the leader must send entry 2.',
      }),
      leaderRow({
        name: 'an empty follower rejects four heartbeats in a row',
        tags: ['repeated-refusals'],
        log: logOf(1),
        term: 2,
        calls: [
          heartbeat,
          heartbeat,
          heartbeat,
          heartbeat,
          ...Array<Call>(4).fill(replyTo(appendEntries(2, logOf(1), 1), false)),
          heartbeat,
        ],
        checks: [nextIsAboveMatch, probesBetween(0, 0, 5)],
        because: 'Four rejections of the same prevLogIndex count as one, and prevLogIndex never goes below 0.',
      }),
      leaderRow({
        name: 'an old rejection with a conflict hint arrives after a successful reply',
        tags: ['late-refusal'],
        log: logOf(1),
        term: 2,
        calls: [
          ...emptyFollowerCatchesUp,
          replyTo(appendEntries(2, logOf(1), 1), false, { conflictIndex: 1 }),
          heartbeat,
        ],
        checks: [matchIndexIs(1), nextIsAboveMatch, prevIndexBetween(1, 1)],
        because: 'S2 has confirmed entry 1 since it sent this rejection, so its hint is stale too.',
      }),
    ],
  }));

test('steps down on a higher term and ignores replies from old terms', () =>
  table({
    rule: raftRules.terms,
    rows: [
      leaderRow({
        name: 'a rejection has a higher term',
        log: logOf(1),
        term: 9,
        calls: [heartbeat, replyTo(appendEntries(9, logOf(1), 1), false, { term: 10 })],
        leaves: { currentTerm: 10, role: 'follower', votedFor: null },
        checks: [persistsTerm],
        because: 'On seeing term 10, the leader must step down, clear votedFor and persist the new term.',
      }),
      leaderRow({
        name: 'a successful reply has a higher term',
        log: logOf(1),
        term: 3,
        calls: [heartbeat, replyTo(appendEntries(3, logOf(1), 1), true, { term: 4 })],
        leaves: { currentTerm: 4, role: 'follower', votedFor: null },
        checks: [persistsTerm],
        because: 'A reply with a higher term makes the leader step down, even if it reports success.',
      }),
      leaderRow({
        name: 'the reply to a request from term 2 has term 5',
        log: logOf(1, 2),
        term: 4,
        calls: [heartbeat, replyTo(appendEntries(2, logOf(1, 2), 2), false, { term: 5 })],
        leaves: { currentTerm: 5, role: 'follower', votedFor: null },
        checks: [persistsTerm],
        because: 'The request is old, but the reply has a higher term, so the leader must adopt term 5.',
      }),
      leaderRow({
        name: "a rejection has the leader's current term",
        tags: ['same-term-refusal'],
        log: logOf(1, 1),
        term: 3,
        calls: [heartbeat, replyTo(appendEntries(3, logOf(1, 1), 2), false)],
        leaves: { currentTerm: 3, role: 'leader', votedFor: 'S1' },
        because: 'A rejection in the current term only means that the logs differ. This server stays the leader.',
      }),
      ...[3, 4].map((term) =>
        leaderRow({
          name: `a request from term 2 was rejected in term ${term}, and the reply arrives in term 4`,
          log: logOf(1, 2),
          term: 4,
          calls: [heartbeat, replyTo(appendEntries(2, logOf(1, 2), 2), false, { term })],
          leaves: { currentTerm: 4, role: 'leader', votedFor: 'S1' },
          because: `Term ${term} is higher than the request's term, but not higher than currentTerm. This server stays the leader and keeps votedFor.`,
        }),
      ),
      leaderRow({
        name: "a successful reply from term 2 arrives in term 4; the leader's entry 2 has been replaced since",
        tags: ['old-term-success'],
        log: logOf(1, 3),
        term: 4,
        calls: [heartbeat, replyTo(appendEntries(2, logOf(1, 2), 1, logOf(1, 2).slice(1)), true)],
        leaves: { role: 'leader', currentTerm: 4 },
        checks: [matchIndexStays()],
        because:
          "S2 confirmed entry 2 of term 2. The leader's entry 2 now has term 3, so the reply must not change matchIndex.",
      }),
      leaderRow({
        name: 'a successful reply from term 2 arrives in term 4; the leader still has the same entry 2',
        tags: ['old-term-success'],
        log: logOf(1, 2),
        term: 4,
        calls: [heartbeat, replyTo(appendEntries(2, logOf(1, 2), 1, logOf(1, 2).slice(1)), true)],
        leaves: { role: 'leader', currentTerm: 4 },
        checks: [matchIndexStays()],
        because:
          "A reply to a request from term 2 proves nothing in term 4: the leader of term 3 may have deleted S2's entry 2.",
      }),
    ],
  }));
