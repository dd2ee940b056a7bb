// Runs in which a miscounted or repeated vote could elect a second leader in one term.

import { allHoldEntry1, inOrder, overtakenByTerm, raftRules } from '#harness/suite';
import { connect, expect, hold, note, release, timeout, wait } from '#harness/suite';
import type { Scenario, ScriptStep } from '#harness/suite';
import { fiveServers, requestVoteFromS2, s1CampaignsIn, threeServers, until, untilLeader } from './scenarios.ts';

/** S2's vote reaches S1 more than once, while S3 wins the same term with the other three votes. */
export const duplicatedVotes: Scenario = {
  ...allHoldEntry1(fiveServers),
  name: 'every message is duplicated',
  situations: [
    inOrder(
      'S2 sent its vote twice',
      { node: 'S2', departure: { to: 'S1', reply: { voteGranted: true } } },
      { node: 'S2', departure: { to: 'S1', reply: { voteGranted: true } } },
    ),
  ],
  network: { duplication: 1, lateMsMax: 10 },
  script: [
    note('S1 hears S2 alone; S3 hears S4 and S5'),
    connect(['S1', 'S2'], ['S3', 'S4', 'S5']),
    timeout('S1', 'election'),
    timeout('S3', 'election'),
    untilLeader('S3'),
    wait(40),
  ],
};

/** Each half of four servers has a candidate, and neither may win. */
export const evenSplit: Scenario = {
  ...allHoldEntry1(fiveServers.slice(0, 4)),
  name: 'a partition splits four servers into two halves',
  script: [connect(['S1', 'S2'], ['S3', 'S4']), timeout('S1', 'election'), timeout('S3', 'election'), wait(60)],
};

/** The votes for S1's first election arrive after S1 has started another, and after S5 has won. */
export const staleVotes: Scenario = {
  ...allHoldEntry1(fiveServers),
  name: 'votes from an earlier term arrive late',
  situations: [
    inOrder(
      "S2's reply was held back before S5 won",
      { what: 'held', from: 'S2', to: 'S1' },
      { node: 'S5', after: { role: 'leader' } },
    ),
  ],
  script: [
    note('S1 starts an election in term 2 and asks S2 and S3; their answers are under way'),
    connect(['S1', 'S2', 'S3']),
    ...hold(['S2'], ['S1']),
    ...hold(['S3'], ['S1']),
    timeout('S1', 'election'),
    wait(20),
    note('S1 hears nobody, and starts an election in term 3'),
    connect(['S2', 'S3', 'S4', 'S5']),
    timeout('S1', 'election'),
    wait(20),
    note('S5 wins a term with all others'),
    timeout('S5', 'election'),
    wait(60),
    timeout('S5', 'election'),
    untilLeader('S5'),
    note('the answers that were under way arrive'),
    connect(['S1', 'S2', 'S3']),
    release,
    wait(20),
  ],
};

/** S1 votes for itself, follows the winner S3, and only then gets S3's RequestVote of that term. */
export const requestToLoser: Scenario = {
  ...allHoldEntry1(threeServers),
  name: 'a candidate loses, and then gets a RequestVote in the same term',
  situations: [
    inOrder(
      "S1 got S3's RequestVote after its AppendEntries",
      { node: 'S1', event: { from: 'S3', message: { type: 'AppendEntries' } } },
      { node: 'S1', event: { from: 'S3', message: { type: 'RequestVote' } } },
    ),
  ],
  script: [
    note('S3 wins a term with S2; what it sends to S1 is held back'),
    ...hold(['S3'], ['S1']),
    timeout('S3', 'election'),
    untilLeader('S3'),
    note('S1 starts an election too, and is refused'),
    timeout('S1', 'election'),
    wait(40),
    note('the messages of S3 arrive at S1, the newest first: those of the leader, then its request for a vote'),
    { do: 'release', order: 'newest-first' },
    wait(40),
  ],
};

/** S1 wins, and only then gets S3's RequestVote of that term. */
export const requestToLeader: Scenario = {
  ...allHoldEntry1(threeServers),
  name: 'the leader gets a RequestVote for its own term',
  situations: [
    inOrder('S1 got the RequestVote as the leader', {
      node: 'S1',
      event: { from: 'S3', message: { type: 'RequestVote' } },
      before: { role: 'leader' },
    }),
  ],
  script: [
    note('S1 and S3 stand for election; what S3 sends is held back'),
    ...hold(['S3'], ['S1']),
    ...hold(['S3'], ['S2']),
    timeout('S3', 'election'),
    timeout('S1', 'election'),
    untilLeader('S1'),
    release,
    wait(40),
  ],
};

/**
 * A candidate gets replies from other terms. The unit tests cover this too, but without a pending RPC from an earlier
 * term.
 */
export const repliesFromOtherTerms: Scenario = {
  ...allHoldEntry1(threeServers),
  name: 'a candidate gets a vote from an earlier term, and then a rejection with a higher term',
  situations: [
    inOrder('S1 got a vote of term 2 in term 3', {
      node: 'S1',
      event: { from: 'S3', reply: { term: 2, voteGranted: true } },
      before: { currentTerm: 3 },
    }),
  ],
  script: [
    connect(['S1', 'S3']),
    ...s1CampaignsIn(2),
    note('the vote of S3 in term 2 is held back'),
    ...hold(['S3'], ['S1']),
    wait(30),
    connect(['S1', 'S2']),
    ...s1CampaignsIn(3),
    note('nobody hears S1 in term 3, and the vote of term 2 arrives'),
    {
      do: 'cut',
      links: [
        ['S1', 'S2'],
        ['S1', 'S3'],
        ['S2', 'S1'],
      ],
    },
    release,
    wait(30),
    expect(
      [{ node: 'S1', field: 'leaderId', is: null }],
      'S1 must know of no leader in term 3: a vote from term 2 does not count in that term',
      raftRules.votesCounted,
    ),
    // With leader stickiness, a server may reject all vote requests just after startup.
    wait(300),
    connect(['S1', 'S2']),
    ...s1CampaignsIn(4),
    ...requestVoteFromS2('S3', 7),
    until(
      [{ node: 'S1', field: 'currentTerm', is: 7 }],
      "S2 must adopt term 7 from a RequestVote, and S1 must adopt it from S2's reply",
      raftRules.terms,
    ),
  ],
};

/** S1 gets S2's reply just before it hears of term 4. A handler that awaits a write then resumes in that term. */
export const replyThenNewLeader = (replyDescription: string, before: readonly ScriptStep[]): Scenario => ({
  ...allHoldEntry1(threeServers),
  name: `a candidate with a slow disk gets ${replyDescription}, and then hears from the leader of a higher term`,
  situations: [
    inOrder(
      'S1 got the reply as a candidate, before term 4',
      { what: 'held', from: 'S2', to: 'S1' },
      { node: 'S1', event: { kind: 'reply', from: 'S2' }, before: { role: 'candidate' } },
      { node: 'S1', event: { message: { term: 4 } } },
    ),
  ],
  script: [
    connect(['S1', 'S2']),
    wait(300),
    ...s1CampaignsIn(2),
    ...hold(['S2'], ['S1']),
    ...before,
    wait(30),
    ...overtakenByTerm('S1', 'S3', 4),
  ],
});

/** With PreVote, no election begins in `evenSplit`. Here the partition waits for one. */
export const splitDuringElection: Scenario = {
  ...allHoldEntry1(fiveServers.slice(0, 4)),
  name: 'a partition splits four servers into two halves just as S1 requests their votes',
  situations: [
    inOrder(
      "S1 got S2's vote",
      { node: 'S2', after: { votedFor: 'S1' } },
      { node: 'S1', event: { reply: { voteGranted: true } } },
    ),
  ],
  script: [
    wait(300),
    ...s1CampaignsIn(2),
    connect(['S1', 'S2'], ['S3', 'S4']),
    wait(60),
    expect(
      [{ node: 'S1', field: 'leaderId', is: null }],
      'S1 must know of no leader: two votes of four are not a majority',
      raftRules.votesCounted,
    ),
  ],
};
