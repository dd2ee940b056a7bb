// Calls the four election functions directly. A server has one vote per term, which it persists before it replies and
// gives only to a candidate whose log is at least as up-to-date. A candidate leads only with a majority of this term's
// votes (Raft §5.2, §5.4.1). The rows adapt to solutions with PreVote or leader stickiness.

import { logOf, persistsBeforeReply, raftRules, sample, simulate, simulateAll, table, test } from '#harness/suite';
import type { Row } from '#harness/suite';
import type { RaftState } from '#tasks/task-05-election-restriction';
import { AFTER_STICKINESS_MS, campaign, candidateInTerm5, commonLog, deliverPreVoteReply } from './calls.ts';
import { deliverReply, deliverRequest, followerOfS3, preVotesForTerm5 } from './calls.ts';
import { rejectionInTerm5, voteInTerm5, voteRequest } from './calls.ts';
import type { Log } from './calls.ts';
import { alreadyVotedRows, candidacyRow, hasCandidacy, majorityRow, noMajorityRow } from './candidate-rows.ts';
import { replyTermRows, tableWithCandidacies, tableWithPresetRoles } from './candidate-rows.ts';
import { clearsOldLeader, doesNotLead, keepsVoteForS4, persistsOwnVote } from './checks.ts';
import { persistsTerm7, requestsNoVotesAsFollower, termNeverDecreases } from './checks.ts';
import { candidateCrashes, crashVoterAfterEachWrite, voterCrashes } from './crash-scenarios.ts';
import { isSticky, usesPreVote, winsInUnitTest } from './design-checks.ts';
import { logComparisons } from './fuzz.ts';
import { comparisonRows, figure7Names, figure7Row, isDecidedByLength, lengthRow } from './rows.ts';
import { oneVoteRows, requestDuringWriteRow, requestTermRows, voteRow } from './rows.ts';

test('compares logs by last term first, then by length', async () => {
  // Every pair of ten log ends, among them an empty log, a very long one, and numbers whose order as strings differs.
  await table({ rule: raftRules.upToDate, rows: comparisonRows });
  // Random pairs of log ends, which are often equal or close in their term or index.
  await sample(logComparisons, 80);
});

test('votes only for a candidate whose log is at least as up-to-date', () =>
  table({
    rule: raftRules.upToDate,
    rows: [
      // Every server of Fig. 7 asks every other for its vote.
      ...figure7Names.flatMap((candidate) => figure7Names.map((voter) => figure7Row(candidate, voter))),
      // In Fig. 8, S5 can win until entry 3 of term 4 is on a majority.
      voteRow({
        name: 'S5 with log [1 3] requests a vote from S2 with log [1 2] (Raft Fig. 8d)',
        state: { currentTerm: 4, votedFor: 'S1', log: logOf(1, 2) },
        message: voteRequest('S5', 5, logOf(1, 3)),
        voteGranted: true,
        because:
          "S5's last term 3 is higher than the voter's last term 2, so S5 gets the vote. The voter can't know that its own entry 2 is stored on three servers.",
      }),
      voteRow({
        name: 'S5 with log [1 3] requests a vote from S2 with log [1 2 4] (Raft Fig. 8e)',
        state: { currentTerm: 4, votedFor: 'S1', log: logOf(1, 2, 4) },
        message: voteRequest('S5', 5, logOf(1, 3)),
        voteGranted: false,
        because:
          "The voter's last term 4 is higher than S5's last term 3, so S5 gets no vote. As leader, S5 could overwrite committed entries.",
      }),
      voteRow({
        name: 'S5 with log [1 3] requests a vote from S4 with log [1] (Raft Fig. 8e)',
        state: { currentTerm: 3, votedFor: 'S5', log: logOf(1) },
        message: voteRequest('S5', 5, logOf(1, 3)),
        voteGranted: true,
        because:
          "S5's log is more up-to-date than S4's, so S4 grants its vote. S5 still can't win, because a majority has newer entries.",
      }),
      // The logs also decide if the request does not raise the voter's term.
      voteRow({
        name: 'the voter has log [1 2 4]; a candidate with log [1 3] requests a vote in term 4',
        tags: ['term-already-led'],
        state: { currentTerm: 4, log: logOf(1, 2, 4) },
        message: voteRequest('S5', 4, logOf(1, 3)),
        voteGranted: false,
        because:
          "The candidate's last entry has term 3, and the voter's has term 4, so the voter must reject the request.",
      }),
      voteRow({
        name: 'the voter has log [1 2 4]; a candidate with log [1 3 3 3] requests a vote in term 4',
        tags: ['longer-stale-log', 'term-already-led'],
        state: { currentTerm: 4, log: logOf(1, 2, 4) },
        message: voteRequest('S5', 4, logOf(1, 3, 3, 3)),
        voteGranted: false,
        because:
          "The candidate's log is longer, but its last entry has term 3, and the voter's has term 4. So the voter must reject the request.",
      }),
      voteRow({
        name: 'both logs are empty',
        state: {},
        message: voteRequest('S1', 1, []),
        voteGranted: true,
        because: "Two empty logs both end at index 0, term 0, so the candidate's log is at least as up-to-date.",
      }),
    ],
  }));

test('votes only for the first acceptable candidate of each term', async () => {
  const shortLogs: readonly Log[] = [logOf(1, 2), logOf(1, 2, 2), logOf(1), []];
  // Step 1 compares only the lengths of the logs. In these rows, the full rule of step 5 gives the same answer.
  await table({
    rule: raftRules.upToDate,
    rows: [
      ...comparisonRows.filter(isDecidedByLength).map((one) => ({
        ...one,
        because: "In this example the lengths decide: the candidate's log must be at least as long as the voter's.",
      })),
      ...shortLogs.flatMap((candidate) => shortLogs.map((voter) => lengthRow(candidate, voter, 3, 4))),
      { ...lengthRow(logOf(1), commonLog, 2, 2), tags: ['term-already-led'] },
    ],
  });
  // Second candidates, repeated requests and stale terms, at a follower, a candidate and a leader.
  await tableWithPresetRoles({ rule: raftRules.oneVote, rows: oneVoteRows });
  // A higher term clears the vote even if the candidate does not get it.
  await table({
    rule: raftRules.terms,
    rows: [
      voteRow({
        name: 'a follower that voted in term 3 gets a RequestVote for term 4 with a shorter log',
        tags: ['rejected-in-higher-term'],
        state: { currentTerm: 3, votedFor: 'S3', log: commonLog },
        message: voteRequest('S1', 4, logOf(1)),
        voteGranted: false,
        leaves: { currentTerm: 4, votedFor: null },
        because:
          'The server must adopt term 4 and clear its vote, even though it rejects the candidate for its shorter log.',
      }),
    ],
  });
});

test('adopts a higher term, and persists its term and vote before it replies', async () => {
  // Requests with a higher or a lower term, at a follower, a candidate and a leader.
  await tableWithPresetRoles({ rule: raftRules.terms, rows: requestTermRows(await isSticky()) });
  // A write must precede the reply if the term, the vote or both have changed.
  await table({
    rule: raftRules.beforeResponding,
    rows: [
      voteRow({
        name: 'a vote in a higher term',
        tags: ['vote-in-later-term'],
        state: { currentTerm: 3, votedFor: 'S3', log: commonLog },
        message: voteRequest('S1', 4, commonLog),
        voteGranted: true,
        check: persistsBeforeReply,
        explains: ['reply-before-write'],
        because: 'After a crash this server must still know that it has voted in term 4, and for whom.',
      }),
      voteRow({
        name: 'a vote in the current term',
        tags: ['vote-in-current-term'],
        state: { currentTerm: 4, log: commonLog },
        message: voteRequest('S1', 4, commonLog),
        voteGranted: true,
        check: persistsBeforeReply,
        because:
          'The server must grant its vote and persist votedFor before replying, even though currentTerm stays the same.',
      }),
      voteRow({
        name: 'a rejection in a higher term',
        tags: ['refusal-in-later-term'],
        state: { currentTerm: 3, log: commonLog },
        message: voteRequest('S1', 4, logOf(1)),
        voteGranted: false,
        check: persistsBeforeReply,
        because: 'The server must reject the candidate, but adopt term 4 and persist it before replying.',
      }),
    ],
  });
  // A row sees that a write happens, but not what it contains. These runs crash the voter to find out.
  await simulateAll({ scenarios: voterCrashes, checkers: ['DUR'], seeds: 1 });
  // A second request arrives while the write for the first is pending, in the same term or in the next.
  await table({ rule: raftRules.oneVote, rows: [5, 6].map(requestDuringWriteRow) });
  // S2 crashes after each of its writes for one request, in separate runs. No write may free its vote in the old term.
  await crashVoterAfterEachWrite();
});

test('becomes a candidate, persists its own vote, and asks every peer', async () => {
  const hasPreVote = await usesPreVote();
  // With PreVote, a candidacy begins only when replies arrive, so these rows don't apply.
  const candidacyRows: readonly Row[] = [
    candidacyRow({
      name: 'a follower in term 4 times out',
      state: { currentTerm: 4, votedFor: 'S3', log: logOf(1, 1, 2) },
      peers: ['S2', 'S3', 'S4', 'S5'],
    }),
    candidacyRow({
      name: 'a new server with an empty log times out',
      tags: ['first-election'],
      state: {},
      peers: ['S2', 'S3'],
    }),
    candidacyRow({
      name: 'an election gets no replies, and the timer fires again',
      tags: ['second-election'],
      state: { currentTerm: 8, log: commonLog },
      peers: ['S2', 'S3'],
      elections: 2,
      explains: ['state'],
      because:
        "Each timeout starts an election in the next term. Votes from an earlier term don't count in it, not even the candidate's own.",
    }),
    candidacyRow({
      name: 'one of two servers times out',
      tags: ['two-servers'],
      state: { currentTerm: 4, log: commonLog },
      peers: ['S2'],
    }),
    {
      name: 'S1 starts an election in term 5; during its write, S3 requests a vote in term 6',
      state: { currentTerm: 4, log: commonLog },
      calls: [
        { ...campaign, atMs: AFTER_STICKINESS_MS, defersWrites: true },
        { ...deliverRequest(voteRequest('S3', 6, commonLog)), atMs: AFTER_STICKINESS_MS },
      ],
      check: requestsNoVotesAsFollower,
      because: 'Only a candidate requests votes. The term and the role may change during an await.',
    },
  ];
  // A timeout starts an election in the next term, and a single server wins it at once.
  await table({
    rule: raftRules.elections,
    rows: [
      ...(hasPreVote ? [] : candidacyRows),
      {
        name: 'S3 led term 3; this server starts an election',
        state: followerOfS3,
        calls: [{ call: 'startElection', atMs: AFTER_STICKINESS_MS, mayWait: true }],
        check: clearsOldLeader,
        because: 'An election starts a new term that has no leader yet, so leaderId must be cleared.',
      },
      {
        name: 'the only server in a cluster starts an election',
        tags: ['single-server'],
        servers: ['S1'],
        state: { currentTerm: 4, log: commonLog },
        calls: [{ call: 'startElection' }],
        leaves: { currentTerm: 5, role: 'leader' },
        check: persistsOwnVote,
        explains: ['role'],
        because:
          "In a cluster of one, the candidate's own vote is a majority. It must become leader without waiting for a reply.",
      },
      ...(hasPreVote
        ? []
        : [candidacyRow({ name: 'a follower of S3 times out', state: followerOfS3, peers: ['S2', 'S3'] })]),
    ],
  });
  // The new term and the candidate's own vote must survive a crash.
  if (!hasPreVote) await simulate({ scenario: candidateCrashes, checkers: ['DUR'], seeds: 1 });
  // A server that needs no other vote must still record its own.
  await table<RaftState>({
    rule: raftRules.oneVote,
    rows: [
      {
        name: 'one timeout both starts and wins the election of a single server',
        tags: ['wins-alone'],
        servers: ['S1'],
        state: { currentTerm: 4, log: commonLog },
        calls: [{ call: 'startElection' }],
        leaves: { votedFor: 'S1' },
        because: 'A single server wins with its own vote, and records that vote like any other candidate.',
      },
    ],
  });
});

test("counts each server's vote once per term, and adopts a reply's higher term", async () => {
  const majorityRows = (await winsInUnitTest(await usesPreVote())) ? [5, 4, 2].map(majorityRow) : [];
  // A higher term ends a candidacy or a leadership, except that a leader with stickiness may ignore a request. One row
  // also requires a write after a reply with a higher term.
  await tableWithCandidacies({
    rule: raftRules.terms,
    rows: [
      ...replyTermRows,
      // Step 2's requests to a candidate or a leader, this time after a call of startElection.
      ...requestTermRows(await isSticky()).filter(hasCandidacy),
      {
        name: 'a candidate in term 5 learns of term 7 from a reply',
        state: candidateInTerm5,
        calls: [deliverReply('S2', 5, { term: 7, voteGranted: false }, commonLog)],
        check: persistsTerm7,
        because: 'A crash must not undo a new term, whichever message brought it.',
      },
    ],
    preVoteRows: [
      {
        name: 'S1 requests pre-votes for term 5; S4 rejects with term 7, and then two other servers grant them',
        state: { currentTerm: 4, log: commonLog },
        calls: [
          campaign,
          deliverPreVoteReply('S4', voteRequest('S1', 5, commonLog), { term: 7, voteGranted: false }),
          ...preVotesForTerm5('S2', 'S3'),
        ],
        check: termNeverDecreases,
        because: 'currentTerm never decreases. After adopting term 7, ignore pre-votes for term 5.',
      },
    ],
  });
  // A candidate's vote for itself lasts for the whole term, whether it wins or loses.
  await tableWithCandidacies({
    rule: raftRules.oneVote,
    rows: [...oneVoteRows.filter(hasCandidacy), ...alreadyVotedRows],
    preVoteRows: [
      {
        name: "S1 requests pre-votes for term 5; S4's RequestVote for term 5 arrives before the pre-votes",
        tags: ['vote-initially-available'],
        state: { currentTerm: 4, log: commonLog },
        calls: [campaign, deliverRequest(voteRequest('S4', 5, commonLog)), ...preVotesForTerm5('S2', 'S3')].map(
          (call) => ({ ...call, atMs: AFTER_STICKINESS_MS, mayWait: true }),
        ),
        check: keepsVoteForS4,
        because:
          "This server voted in term 5 while its pre-votes were in flight, so it can't also vote for itself in that term.",
      },
    ],
  });
  // Only granted votes of this term count, each server's once, and half of the servers are not enough.
  await tableWithCandidacies({
    rule: raftRules.votesCounted,
    rows: [
      noMajorityRow({
        name: 'five servers; only S2 grants its vote',
        tags: ['five-servers', 'one-vote-short'],
        replies: [deliverReply('S2', 5, voteInTerm5, commonLog)],
        because: 'The candidate has two of five votes, including its own vote. A majority is three.',
      }),
      noMajorityRow({
        name: 'five servers; S2 grants its vote, and its reply arrives three times',
        tags: ['five-servers'],
        replies: [1, 2, 3].map(() => deliverReply('S2', 5, voteInTerm5, commonLog)),
        because:
          'Duplicate replies count as one vote. The candidate has only two of five votes, including its own vote.',
      }),
      noMajorityRow({
        name: 'five servers; S2 grants its vote, and three others reject the request',
        tags: ['five-servers'],
        replies: [
          deliverReply('S2', 5, voteInTerm5, commonLog),
          ...['S3', 'S4', 'S5'].map((from) => deliverReply(from, 5, rejectionInTerm5, commonLog)),
        ],
        because: 'A reply is a vote only if voteGranted is true.',
      }),
      noMajorityRow({
        name: 'five servers; two stale votes from term 4 arrive in term 5',
        tags: ['five-servers'],
        replies: ['S2', 'S3'].map((from) => deliverReply(from, 4, { term: 4, voteGranted: true }, commonLog)),
        because: "Votes from term 4 don't count in term 5, where the same servers may vote for another candidate.",
      }),
      noMajorityRow({
        name: "five servers; S2's vote is from term 5, and S3's vote is from term 4",
        tags: ['five-servers'],
        replies: [
          deliverReply('S2', 5, voteInTerm5, commonLog),
          deliverReply('S3', 4, { term: 4, voteGranted: true }, commonLog),
        ],
        because:
          "The vote from term 4 doesn't count. In term 5, the candidate has only two of five votes, including its own vote.",
      }),
      noMajorityRow({
        name: 'five servers; S2 votes in term 5, the election times out, and S3 votes in term 6',
        tags: ['five-servers'],
        replies: [
          deliverReply('S2', 5, voteInTerm5, commonLog),
          campaign,
          deliverReply('S3', 6, { term: 6, voteGranted: true }, commonLog),
        ],
        because:
          "Each election starts a new count. S2's vote was for term 5, so the candidate has only two votes in term 6.",
      }),
      noMajorityRow({
        name: 'four servers; only S2 grants its vote',
        tags: ['one-vote-short', 'even-cluster'],
        servers: ['S1', 'S2', 'S3', 'S4'],
        replies: [deliverReply('S2', 5, voteInTerm5, commonLog)],
        because: 'Two of four is only half, not a majority. The other two servers could elect a second leader.',
      }),
      noMajorityRow({
        name: 'six servers; only S2 and S3 grant their votes',
        tags: ['one-vote-short', 'even-cluster'],
        servers: ['S1', 'S2', 'S3', 'S4', 'S5', 'S6'],
        replies: ['S2', 'S3'].map((from) => deliverReply(from, 5, voteInTerm5, commonLog)),
        because: 'Three of six is only half, not a majority.',
      }),
      {
        name: 'S2 rejects the request, and three others have not replied yet',
        tags: ['one-refusal'],
        state: candidateInTerm5,
        calls: [deliverReply('S2', 5, rejectionInTerm5, commonLog)],
        leaves: { currentTerm: 5, role: 'candidate' },
        because:
          "The candidate needs two more votes, and three servers can still grant them. A rejection in the same term doesn't end the election.",
      },
      {
        name: 'S2 rejects the request, and its reply arrives three times',
        state: candidateInTerm5,
        calls: [1, 2, 3].map(() => deliverReply('S2', 5, rejectionInTerm5, commonLog)),
        leaves: { currentTerm: 5, role: 'candidate' },
        because: 'Duplicate rejections count as one. Three other servers may still grant their votes.',
      },
      // The smallest majority must be enough. These rows run only if the solution can win in a unit test.
      ...majorityRows,
    ],
    preVoteRows: [
      {
        name: 'five servers; all peers grant pre-votes, but none has granted a real vote',
        tags: ['five-servers'],
        state: { currentTerm: 4, log: commonLog },
        calls: [campaign, ...preVotesForTerm5('S2', 'S3', 'S4', 'S5')],
        check: doesNotLead,
        because:
          'A pre-vote is not a vote, even if it arrives after the election has started. The server that granted the pre-vote may still vote for another candidate.',
      },
    ],
  });
});
