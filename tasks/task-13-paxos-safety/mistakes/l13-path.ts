import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L13-PATH',
  title: 'the counterexample is not the whole path of model events, from the start to the one that breaks the rule',
  fix: "Give each visit its own copy of the path, and append the event before you check the history. Return those model events, not the history's: the grader replays them from the start.",
  step: 5,
  affects: ['explore'],
};
