import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L18-KEY-NO-SIGNER',
  title: 'votes of different replicas are treated as conflicting',
  fix: 'Compare a vote only with earlier votes of the same signer. Two replicas that disagree prove nothing against either of them.',
  step: 1,
};
