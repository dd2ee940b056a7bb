import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L2-LOOP-INDEX',
  title: 'each entry of the message is compared with the log entry next to the one at its index',
  fix: 'Entry i of the message, counted from 0, belongs at log index prevLogIndex + 1 + i. That is state.log[prevLogIndex + i].',
  step: 2,
};
