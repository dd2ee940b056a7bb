import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'WR-DUPLICATE-VOTE',
  title: 'a duplicated vote is counted twice',
  symptom: 'A candidate leads with the votes of only two of five servers.',
  why: 'A counter gives the right result as long as no message arrives twice.',
  hints: [
    'The network delivers one vote twice. How many votes does your candidate have?',
    'A candidate needs votes from a majority of the servers (Raft §5.2).',
    'Keep a set of voters instead of a counter, and empty it for each election.',
  ],
  source: 'Raft §5.2',
  step: 1,
  signals: [
    {
      kind: 'test',
      weight: 3,
      says: 'a minority elected a leader when messages were duplicated',
      seen: ({ broke, failedScenario }) => failedScenario('duplicated-votes') && broke('ELECTED'),
    },
  ],
};
