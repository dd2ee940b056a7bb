import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L12-HALF-ANNOUNCED',
  title: 'an announcement does not both set state.chosen to { v } and call ctx.decide(v)',
  fix: 'Do both, together. state.chosen stops the retries and further announcements, and ctx.decide reports the value itself, without a wrapper.',
  step: 4,
};
