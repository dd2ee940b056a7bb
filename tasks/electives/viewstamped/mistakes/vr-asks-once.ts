import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VR-ASKS-ONCE',
  title: 'a recovering replica does not broadcast its Recovery again on a later timeout',
  fix: 'Broadcast it on every timeout until the recovery ends. Messages can be lost, and a replica in a view change does not respond.',
  step: 4,
};
