import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'WR-DURABLE-APPLIED',
  title: 'lastApplied survives a restart but the state machine does not, or the other way round',
  fix: 'Save both or neither. It is simplest to save neither, and to apply the log again after a restart.',
  step: 3,
};
