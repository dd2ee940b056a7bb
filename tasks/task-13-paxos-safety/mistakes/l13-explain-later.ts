import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L13-EXPLAIN-LATER',
  title: 'promises that come after a proposal are used to explain it',
  fix: "Take only the promises before the ballot's first proposal. The proposer had picked its value before the later ones were made.",
  step: 4,
};
