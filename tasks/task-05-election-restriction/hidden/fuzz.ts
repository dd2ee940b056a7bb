// Random calls and clusters. `grade fuzz` draws from `targets`, and the graded tests take a fixed sample.

import { drawCluster, drawCounter, drawFollowerLog, drawList, inSteps } from '#harness/suite';
import { property, raftCoreSpace, raftRules, swarm, table } from '#harness/suite';
import type { ConfigurationSpace, FuzzTarget, Random, Row } from '#harness/suite';
import { campaign } from './calls.ts';
import { requirePreVotes } from './candidate-rows.ts';
import { usesPreVote, winsInUnitTest } from './design-checks.ts';
import { drawLogEnd, ElectionScript } from './random-calls.ts';
import { compareRow } from './rows.ts';
import { sizes } from './sizes.ts';
import { checkTimers } from './timer-scenarios.ts';

const rule = raftRules.elections;

function drawElectionRow(random: Random, hasPreVote: boolean, mayCampaign: boolean): Row {
  const { servers, self, peers } = drawCluster(random, 1, random.pick([12, 12, 21]));
  const history = drawFollowerLog(random);
  const state = { ...history, votedFor: history.currentTerm > 0 && random.chance(0.4) ? random.pick(servers) : null };
  const script = new ElectionScript(random, { self, peers, hasPreVote }, state);
  const voting = ['receiveRequest', 'receiveRequest', 'receiveRequest', 'followLeader'] as const;
  const events = mayCampaign ? ([...voting, 'startElection', 'startElection', 'receiveReplies'] as const) : voting;
  if (peers.length === 0) script.startElection();
  else drawList(random, 16, () => script[random.pick(events)]());
  const row: Row = {
    name: `${self} takes part in elections in a cluster of ${servers.length}`,
    tags: ['generated'],
    self,
    servers,
    state,
    ...inSteps(script.steps),
    explains: [],
    because: 'The rules for terms and votes must hold after every request, timeout and reply, in any order.',
  };
  const campaigns = peers.length > 0 && row.calls.some(({ call }) => call === campaign.call);
  return hasPreVote && campaigns ? requirePreVotes(row) : row;
}

export const electionCalls: FuzzTarget = {
  weight: 20,
  check: async (random) => {
    const hasPreVote = await usesPreVote();
    const row = drawElectionRow(random, hasPreVote, await winsInUnitTest(hasPreVote));
    if (row.calls.length > 0) await table({ rule, rows: [row], once: true });
  },
};

export const logComparisons: FuzzTarget = property({
  rule: raftRules.upToDate,
  row: (random) => {
    const voter = drawLogEnd(random, { lastLogTerm: drawCounter(random), lastLogIndex: drawCounter(random) });
    const lastLogIndex = random.chance(0.5) ? drawCounter(random) : voter.lastLogIndex;
    return compareRow(drawLogEnd(random, { ...voter, lastLogIndex }), voter);
  },
});

const timers: FuzzTarget = { weight: 1, check: (random) => checkTimers((all) => [random.pick(all)]) };
export const space: ConfigurationSpace = raftCoreSpace(['DUR', 'TERM-DUR', 'REPLIES']);

export const targets: readonly FuzzTarget[] = [
  electionCalls,
  logComparisons,
  timers,
  swarm(space, { converges: true, outlasts: true, sizes: [sizes] }),
];
