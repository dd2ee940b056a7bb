import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L13-CROSS-BALLOT',
  title: 'votes for a value are counted together, even if their ballots differ',
  symptom:
    'The checker rejects a correct history: "v" gets one vote under ballot 1 and one under ballot 3, and then ' +
    '"w" is chosen. Or the search counts a state as having a chosen value when it has none.',
  why: 'Two of three acceptors have accepted "v". That looks like a majority, and usually it is one.',
  hints: [
    'S1 votes (1, "v"), S2 votes (3, "v"), S3 votes (2, "w"). Ballot 4 gets promises from S1 and S3, and ' +
      'proposes "w". Was "v" ever chosen?',
    'A value is chosen only when a majority has accepted it under the same ballot (Paxos Made Simple §2.2).',
    'Group the votes by a key that contains both the ballot and the value. A value is chosen only if one group ' +
      'has votes from a majority.',
  ],
  source: 'Paxos Made Simple §2.2, §2.3',
  step: 2,
  affects: ['explore', 'checkTrace'],
};
