import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L3-NO-QUORUM',
  title: "commitIndex follows a single server's log, without waiting for a majority",
  fix: 'Get the new index from quorumMatch(view). An entry on fewer servers is lost if those servers crash.',
  step: 2,
};
