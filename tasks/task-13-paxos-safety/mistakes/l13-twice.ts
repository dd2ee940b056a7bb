import type { Evidence, Mistake } from '#mistake';

/**
 * Whether two votes of one acceptor make a value count as chosen, either in a checked history or during the search.
 * `rows` returns the failed test cases.
 */
const countsTwice = ({ rows }: Evidence): boolean =>
  rows({ tag: 'duplicate-vote', kind: 'accuses-correct-history', details: { rule: 'AGREE' } }).length > 0 ||
  rows({ tag: 'repeated-vote-in-search', kind: 'choice-count', details: { actual: 2 } }).length > 0;

export const mistake: Mistake = {
  id: 'L13-TWICE',
  title: 'a repeated vote from one acceptor is counted twice',
  symptom:
    'S1 accepts "a" under ballot 1, and accepts it again when a duplicate request arrives. The checker counts ' +
    'a majority, although only one of three acceptors has voted.',
  why: 'Each vote is an event, so counting events seems enough. Usually each acceptor votes only once per ballot.',
  fix: 'Count the acceptors that have voted, not their votes.',
  hints: [
    'S1 accepts (1, "a"), and then accepts (1, "a") again. How many of the three acceptors have accepted it?',
    'A value is chosen when a majority of the *acceptors* has accepted it (Paxos Made Simple §2.1, §2.2). A request may arrive twice, and be accepted twice.',
    "Pass each ballot's votes to isFromMajority, which counts each `from` once. Do this wherever you check whether something is chosen.",
  ],
  source: 'Paxos Made Simple §2.1, §2.2',
  step: 2,
  affects: ['explore', 'checkTrace'],
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'a value counts as chosen because one acceptor has voted for it twice',
      seen: countsTwice,
    },
    {
      kind: 'test',
      weight: -4,
      says: 'checkTrace also rejects correct histories without a repeated vote',
      seen: ({ rows }) => rows({ tag: 'unusual-history', kind: 'accuses-correct-history' }).length > 0,
    },
  ],
};
