import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'WR-RETRY-ON-ARRIVAL',
  title: 'a retry is recognized only when it arrives, so a request that is in the log twice runs twice',
  fix: 'Check the session when you apply an entry. A retry can be appended before the first attempt has been applied.',
  step: 4,
};
