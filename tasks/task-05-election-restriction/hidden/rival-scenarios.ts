// Runs in which a miscounted or repeated vote could elect a second leader in one term.

import { allHoldEntry1, connect, hold, inOrder, note, overtakenByTerm, release, timeout, wait } from '#harness/suite';
import type { Scenario, ScriptStep } from '#harness/suite';
import { fiveServers, s1CampaignsIn, threeServers, untilLeader } from './scenarios.ts';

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
