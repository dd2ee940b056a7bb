import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L20-STALE-TIMER',
  step: 3,
  title: 'a timeout takes effect although the validator has left the height, round or step that it was for',
  symptom:
    'A timer of an earlier round fires. The validator prevotes nil before the proposal can arrive, votes a second time, or leaves a round that has just begun.',
  why: 'The height, round and step were current when the code started the timer. The validator has moved on since, but the timer still fires.',
  hints: [
    'A timeout fires after your validator has left the height, the round or the step that started it. What does your code do in each case?',
    "The propose and prevote timeouts apply only if the height, round and step are unchanged. The precommit timeout compares only the height and round (Buchman, Kwon & Milosevic 2018, lines 57 to 67 of the paper's Algorithm 1).",
    "Begin onTimeout like this: if height or round differ from the state's, return. For propose and prevote, the step must match as well; precommit ends the round in any step.",
  ],
  source: 'Buchman, Kwon & Milosevic 2018, Algorithm 1, lines 57 to 67',
};
