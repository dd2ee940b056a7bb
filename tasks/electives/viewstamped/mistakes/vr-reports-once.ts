import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VR-REPORTS-ONCE',
  title: 'after one DoViewChange, the replica sends none in a later view change',
  fix: 'If you record that the DoViewChange has been sent, reset that on every move. Each view has its own primary, which needs this log.',
  step: 1,
};
