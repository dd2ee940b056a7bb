import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'MC-NO-CHANGE',
  title: 'stepping down assumes that a change is in progress, although there may be none',
  fix: 'In onSteppedDown, reply only if a change is recorded. It is also called when the leader is idle, or has just answered the last request.',
  step: 4,
};
