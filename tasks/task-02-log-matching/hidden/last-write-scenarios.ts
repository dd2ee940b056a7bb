// Runs in which each write for one AppendEntries is the last before a crash. S2 hears nothing else, because the
// leader's next message would hide a wrong log.

import { crashesAfterWrites, logOf, raftRules, say, simulateAll, traces, wait, wrong } from '#harness/suite';
import type { Scenario } from '#harness/suite';
import type { RaftState, Term } from '#tasks/task-02-log-matching';
import { appendFromLog } from './calls.ts';

type Reactions = NonNullable<Scenario['reactions']>;
const leaderTerms = [1, 2, 4, 4];

/** S2's first two entries match the leader's. */
const MATCHING = 2;

const format = (terms: readonly Term[]): string => `[${terms.join(' ')}]`;
const isPrefix = (terms: readonly Term[], of: readonly Term[]): boolean => terms.every((term, i) => term === of[i]);

/** S3 led terms 2 and 3, and S1 has won term 4 without S2's vote. */
const repair = (terms: readonly Term[]): Scenario => ({
  name: `S2 has the log ${format(terms)}, and gets entries 2 to 4 of the leader's log ${format(leaderTerms)}`,
  servers: 5,
  manualTimers: ['election'],
  start: {
    S1: { currentTerm: 4, votedFor: 'S1', log: logOf(...leaderTerms) },
    S2: { currentTerm: 3, votedFor: 'S3', log: logOf(...terms) },
  },
  script: [
    ...say('S1', ['S2'], appendFromLog(logOf(...leaderTerms), { term: 4, prevLogIndex: 1, count: 3 })),
    wait(100),
  ],
});

/** Accepts any stage of the repair: a part of the old log, or of the new one. */
const expectValidState = (before: readonly Term[]): Reactions =>
  function* (run) {
    const { log, currentTerm, votedFor } = run.disk('S2') as unknown as RaftState;
    const terms = log.map(({ term }) => term);
    const failure = { do: 'fail', rule: raftRules.conflicts, nodes: ['S2'], wrong: wrong.disk('log') } as const;
    if (!isPrefix(terms, before) && !isPrefix(terms, leaderTerms))
      yield {
        ...failure,
        summary: "S2 has restarted with a mix of its old log and the leader's, which no server has ever had",
        got: format(terms),
        expected: 'no write that holds a new entry together with a conflicting entry or its successors',
      };
    else if (terms.length < MATCHING)
      yield {
        ...failure,
        summary: `S2 has restarted without entry ${terms.length + 1}, which matches the leader's and may be committed`,
        got: format(terms),
        expected: `entries 1 to ${MATCHING} in every write`,
      };
    else if (currentTerm === 3 && votedFor !== 'S3')
      yield {
        ...failure,
        rule: raftRules.oneVote,
        summary: 'S2 has restarted in term 3 without its vote for S3, so it could vote twice in that term',
        got: `currentTerm 3, votedFor ${votedFor}`,
        expected: 'no write that clears the vote before it holds the new term',
        wrong: wrong.disk('votedFor'),
      };
  };

export async function crashAfterEachWrite(): Promise<void> {
  const checkers = ['DUR'];
  // A longer log with a conflict, and a shorter one without.
  for (const terms of [
    [1, 2, 3, 3, 3, 3],
    [1, 2],
  ]) {
    const scenario = repair(terms);
    const runs = await traces({ scenario, checkers, seeds: 1 });
    const scenarios = crashesAfterWrites(scenario, runs, { node: 'S2', recovery: expectValidState(terms) });
    await simulateAll({ scenarios, checkers, seeds: 1 });
  }
}
