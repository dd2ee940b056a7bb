import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VR-FIRST-LOG-LOST',
  title: 'the DoViewChange that makes the primary move is not kept',
  fix: 'Store the message after the move has cleared the collected messages, and then count the logs. Its sender need not send it again.',
  step: 2,
};
