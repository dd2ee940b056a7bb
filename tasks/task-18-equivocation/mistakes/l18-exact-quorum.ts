import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L18-EXACT-QUORUM',
  title: 'more votes than a quorum are not accepted as a certificate',
  fix: 'Compare with >=, not with ===. Further votes can arrive before isCertified is called.',
  step: 3,
};
