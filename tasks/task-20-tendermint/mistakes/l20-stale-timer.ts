import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L20-STALE-TIMER',
  title: 'an old timeout acts on the current round',
  symptom:
    'A timer of an earlier round fires. The validator prevotes nil before the proposal can arrive, votes a second time, or leaves a round that has just begun.',
  why: 'When the code set the timer, height, round and step were right. When it fires, the validator has moved on, and nobody has cancelled the timer.',
  fix: 'In onTimeout, compare height, round and step with the state, and do nothing if one of them differs.',
  hints: [
    'The propose timer of round 0 fires in round 1, where the proposal is still on its way. What does your code do?',
    'OnTimeoutPropose(height, round) acts only if height = h_p, round = round_p and step_p = propose. The other two compare as well, the one for precommit without the step (Buchman, Kwon & Milosevic 2018, Algorithm 1, lines 57 to 67).',
    'Begin onTimeout like this: if height or round differ from the state’s, return. For propose and prevote, the step must match as well; precommit ends the round in any step.',
  ],
  source: 'Buchman, Kwon & Milosevic 2018, Algorithm 1, lines 57 to 67',
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'it acts on a timeout of another height, round or step',
      seen: ({ rows }) => rows({ test: 'ignores a timeout of another place' }).length > 0,
    },
    {
      kind: 'trace',
      weight: 1,
      says: 'a validator contradicted itself when its timer fired',
      seen: ({ tendermint }) =>
        tendermint.contradictions.some(({ isRestarted, byTimeout }) => !isRestarted && byTimeout),
    },
  ],
};
