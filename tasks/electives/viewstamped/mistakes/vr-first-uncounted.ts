import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VR-FIRST-UNCOUNTED',
  title: 'the StartViewChange that makes a replica move is not counted',
  fix: 'After the move has cleared the collected messages, go on: record the sender, and check whether there are f. That replica may never announce the view again.',
  step: 1,
};
