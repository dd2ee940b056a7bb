// A table row sees that a write happens, but not what it contains. These runs isolate S2, so they need no vote
// counting.

import { crashesAfterWrites, logOf, raftRules, simulateAll, traces, wrong } from '#harness/suite';
import { connect, crash, restart, say, timeout, wait } from '#harness/suite';
import type { Scenario, ScriptStep } from '#harness/suite';
import type { NodeId, Term } from '#tasks/task-05-election-restriction';
import { voteRequest } from './calls.ts';
import { until } from './scenarios.ts';

const oneEntry = logOf(1);

const requestToS2 = (from: NodeId, term: Term, candidateLog = oneEntry): readonly ScriptStep[] =>
  say(from, ['S2'], voteRequest(from, term, candidateLog));

/** After `events`, S2 must be in `term` with its vote for `candidate`, both before and after a crash. */
function keepsVote(name: string, events: readonly ScriptStep[], candidate: NodeId | null, term: Term): Scenario {
  const expected = `in term ${term}, with ${candidate ? `its vote for ${candidate}` : 'no vote'}`;
  const termAndVote = [
    { node: 'S2', field: 'currentTerm', is: term },
    { node: 'S2', field: 'votedFor', is: candidate },
  ];
  return {
    name: `${name}; later it crashes`,
    tags: candidate ? [] : ['no-vote'],
    servers: 3,
    manualTimers: ['election'],
    start: { S2: { currentTerm: 2, log: oneEntry } },
    script: [
      connect(['S2']),
      // With leader stickiness, a server may reject all vote requests just after startup.
      wait(300),
      ...events,
      until(termAndVote, `S2 must be ${expected}`, raftRules.oneVote),
      wait(100),
      crash('S2'),
      restart('S2'),
      until(termAndVote, `after its restart, S2 must still be ${expected}`, raftRules.beforeResponding),
    ],
  };
}

export const voterCrashes: readonly Scenario[] = [
  keepsVote('S2 gets a RequestVote for a higher term', requestToS2('S1', 3), 'S1', 3),
  keepsVote('S2 gets a RequestVote for its current term', requestToS2('S1', 2), 'S1', 2),
  keepsVote('S2 gets a RequestVote for a higher term with an empty log', requestToS2('S1', 3, []), null, 3),
];

export const candidateCrashes = keepsVote('S2 starts an election', [timeout('S2', 'election')], 'S2', 3);

const secondCandidate: Scenario = {
  name: "S2 has voted for S3 in term 2, and gets S1's RequestVote for term 3",
  servers: 3,
  manualTimers: ['election'],
  start: { S2: { currentTerm: 2, votedFor: 'S3', log: oneEntry } },
  script: [connect(['S2']), wait(300), ...requestToS2('S1', 3), wait(100)],
};

/** A solution may use several writes, but none may change the vote while it holds the old term. */
export async function crashVoterAfterEachWrite(): Promise<void> {
  const checkers = ['DUR'];
  const runs = await traces({ scenario: secondCandidate, checkers, seeds: 1 });
  const scenarios = crashesAfterWrites(secondCandidate, runs, {
    node: 'S2',
    *recovery(run) {
      const { currentTerm, votedFor } = run.disk('S2');
      if (currentTerm === 2 && votedFor !== 'S3')
        yield {
          do: 'fail',
          rule: raftRules.oneVote,
          summary: 'S2 has restarted in term 2 without its vote for S3, so it could vote twice in that term',
          got: `currentTerm 2, votedFor ${String(votedFor)}`,
          expected: 'no write that changes the vote before it holds the new term',
          nodes: ['S2'],
          wrong: wrong.disk('votedFor'),
        };
    },
  });
  await simulateAll({ scenarios, checkers, seeds: 1 });
}
