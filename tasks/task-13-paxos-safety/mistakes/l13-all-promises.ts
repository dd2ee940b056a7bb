import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L13-ALL-PROMISES',
  title: 'a proposal is judged by just one set of promises, although it is valid if any majority allows it',
  fix: 'Try the limit 0, and the ballot of each reported vote for this value. If the promises at or below one of these limits form a majority, the proposer may have seen only those.',
  step: 3,
};
