import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L8-ADVANCE-APPLIED',
  title: 'a new leader raises lastApplied, although it has applied nothing',
  fix: 'Leave lastApplied unchanged. The no-op is committed and then applied like any other entry, and only that raises lastApplied.',
  step: 1,
};
