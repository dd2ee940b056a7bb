import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VC-PROPOSAL-SEQ',
  title: "the pre-prepares' sequence numbers are not compared with the plan",
  fix: "Compare each pre-prepare's seq with its assignment's, besides the request. A committed request must keep its number.",
  step: 7,
};
