import { connect, logOf, raftRules, say, simulateAll, stepsWithin, wait, wrong } from '#harness/suite';
import type { Scenario, ScriptStep } from '#harness/suite';
import type { NodeId, RaftState, RequestVote } from '#tasks/task-05-election-restriction';
import { commonLog, voteRequest } from './calls.ts';
import { usesPreVote } from './design-checks.ts';

/** The requests arrive just before the first election timer can fire. */
const REQUEST_AT_MS = 140;

/** The longest election timeout, plus time for a few writes. */
const TIMED_OUT_BY_MS = 310;

const voters: readonly NodeId[] = ['S2', 'S3', 'S4', 'S5', 'S6', 'S7', 'S8', 'S9'];

/** Builds a scenario in which eight isolated servers get S1's vote request, so that one run samples eight timeouts. */
function requestVotes(name: string, state: Partial<RaftState>, message: RequestVote, ending: ScriptStep): Scenario {
  return {
    name,
    servers: voters.length + 1,
    network: { delayMsMin: 1, delayMsMax: 1 },
    disk: { writeMsMin: 0, writeMsMax: 0 },
    start: Object.fromEntries(voters.map((id) => [id, { currentTerm: 4, log: commonLog, ...state }])),
    script: [connect(), wait(REQUEST_AT_MS), ...say('S1', voters, message), ending],
  };
}

function allCampaignWithin(withinMs: number, otherwise: string): ScriptStep {
  const areCandidates = voters.map((node) => ({ node, field: 'votedFor', is: node }));
  return stepsWithin(withinMs).until(areCandidates, otherwise, raftRules.electionTimer);
}

function rejection(reason: string, state: Partial<RaftState>, message: RequestVote): Scenario {
  const otherwise =
    'a server that grants no vote and hears from no leader must start an election within 300 ms, and vote for itself';
  return requestVotes(
    `eight servers must reject a RequestVote, because ${reason}`,
    state,
    message,
    allCampaignWithin(TIMED_OUT_BY_MS - REQUEST_AT_MS, otherwise),
  );
}

const grant = (ending: ScriptStep): Scenario =>
  requestVotes(
    "eight servers get S1's RequestVote, and then no more messages",
    {},
    voteRequest('S1', 5, commonLog),
    ending,
  );

/**
 * Returns the scenarios that test the election timer. Most can't run with PreVote, because the state of an isolated
 * server then doesn't show that it has timed out.
 */
function timerScenarios(hasPreVote: boolean): readonly Scenario[] {
  if (hasPreVote) return [grant(wait(TIMED_OUT_BY_MS))];
  return [
    grant(
      allCampaignWithin(
        TIMED_OUT_BY_MS,
        'a server that hears nothing for 300 ms after a RequestVote must start an election, and vote for itself',
      ),
    ),
    rejection('the request has a stale term', {}, voteRequest('S1', 3, commonLog)),
    rejection("the candidate's log is behind", {}, voteRequest('S1', 4, logOf(1))),
    rejection("the candidate's log is behind, although its term is higher", {}, voteRequest('S1', 5, logOf(1))),
    rejection('they have voted for another server', { votedFor: 'S9' }, voteRequest('S1', 4, commonLog)),
  ];
}

/** With PreVote, only a server's requests show that it has timed out. */
function withoutVote(description: string, message: RequestVote): Scenario {
  return {
    ...requestVotes(`eight servers get ${description}`, {}, message, wait(TIMED_OUT_BY_MS - REQUEST_AT_MS)),
    *reactions({ events }) {
      const senders = events.flatMap((event) =>
        event.kind === 'leave' && event.departure.kind === 'send' ? event.node : [],
      );
      const silent = voters.find((voter) => !senders.includes(voter));
      if (silent === undefined) return;
      yield {
        do: 'fail',
        rule: raftRules.electionTimer,
        nodes: [silent],
        summary: `${silent} did not time out after ${description}`,
        expected: 'a server that grants no real vote and hears from no leader asks for pre-votes within 300 ms',
        got: `no request from ${silent} in ${TIMED_OUT_BY_MS} ms`,
        wrong: wrong.action('timer', { name: 'election' }),
      };
    },
  };
}

export const preVoteTimerScenarios: readonly Scenario[] = [
  withoutVote('a RequestVote with a stale term', voteRequest('S1', 3, commonLog)),
  withoutVote('a RequestVote from a candidate whose log is behind', voteRequest('S1', 5, logOf(1))),
  withoutVote('a request for a pre-vote', { ...voteRequest('S1', 5, commonLog), preVote: true }),
];

/**
 * Runs the timer scenarios that `choose` selects. The first scenario grants a vote, and the others reject the request.
 */
export async function checkTimers(
  choose: (scenarios: readonly Scenario[]) => readonly Scenario[] = (all) => all,
): Promise<void> {
  await simulateAll({ scenarios: choose(timerScenarios(await usesPreVote())), checkers: ['RANDOM-TIMEOUT'], seeds: 1 });
}
