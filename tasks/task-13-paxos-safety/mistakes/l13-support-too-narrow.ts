import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L13-SUPPORT-TOO-NARROW',
  title: 'a reported value is rejected although a majority reports no vote or a ballot of at most its own',
  fix: 'For a reported vote (m, v), count every promise whose acceptedN is null, below m or equal to m. That includes the promise that reports this vote.',
  step: 3,
};
