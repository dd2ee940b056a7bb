import {
  drawCluster,
  drawCounter,
  drawFollowerLog,
  drawList,
  inSteps,
  property,
  raftCoreSpace,
  raftRules,
  results,
  simulateAll,
  swarm,
  table,
  tagged,
  type ConfigurationSpace,
  type FuzzTarget,
  type Random,
  type Row,
  type Scenario,
} from '#harness/suite';
import type { RaftState } from '#tasks/task-05-election-restriction';
import { drawLogEnd, ElectionScript } from './election-script.ts';
import { sizes } from './sizes.ts';
import { timerScenarios } from './timers.ts';
import { asksForPreVotes, campaign, compareRow, deliverPreVoteReply, requirePreVotes, voteRequest } from './votes.ts';

const rule = raftRules.elections;

export async function usesPreVote(): Promise<boolean> {
  return (await results({ rule, state: {}, calls: [campaign] })).some(asksForPreVotes);
}

/**
 * Returns whether the solution can win an election in a unit test. Timers fire immediately there, so a correct
 * candidate that sets its own deadline can win only in a simulated cluster.
 */
export async function winsInUnitTest(hasPreVote: boolean): Promise<boolean> {
  const request = voteRequest('S1', 1, []);
  const peers = ['S2', 'S3'];
  const reply = { term: 1, voteGranted: true };
  const preVotes = hasPreVote ? peers.map((from) => deliverPreVoteReply(from, request)) : [];
  const votes = peers.map((from) => ({ ...campaign, call: 'onVoteReply', with: { from, request, reply } }));
  const outcomes = await results<RaftState>({
    rule,
    servers: ['S1', ...peers],
    state: {},
    calls: [campaign, ...preVotes, ...votes],
  });
  return outcomes.at(-1)?.state.role === 'leader';
}

function electionRow(random: Random, hasPreVote: boolean, mayCampaign: boolean): Row {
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
    const row = electionRow(random, hasPreVote, await winsInUnitTest(hasPreVote));
    if (row.calls.length > 0) await table({ rule, rows: [tagged('generated', row)], once: true });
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

export async function checkTimers(
  choose: (scenarios: readonly Scenario[]) => readonly Scenario[] = (all) => all,
): Promise<void> {
  await simulateAll({ scenarios: choose(timerScenarios(await usesPreVote())), checkers: ['RANDOM-TIMEOUT'], seeds: 1 });
}

const timers: FuzzTarget = { weight: 1, check: (random) => checkTimers((all) => [random.pick(all)]) };

export const space: ConfigurationSpace = raftCoreSpace(['DUR', 'TERM-DUR', 'REPLIES']);

export const targets: readonly FuzzTarget[] = [
  electionCalls,
  logComparisons,
  timers,
  swarm(space, { converges: true, outlasts: true, sizes: [sizes] }),
];
