import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VC-NULL-IGNORED',
  title: 'a certificate whose request is null is treated as missing, so a request from a lower view wins',
  fix: 'Choose among the certificates by their view alone, and take the request afterwards. The null request may have been committed like any other.',
  step: 3,
};
