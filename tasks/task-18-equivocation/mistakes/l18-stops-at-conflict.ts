import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L18-STOPS-AT-CONFLICT',
  title: 'the remaining votes of a message are skipped after a conflict, or after a vote of an accused replica',
  fix: "Don't leave the loop over ballotsIn(message) early. One message can hold evidence against several replicas.",
  step: 2,
};
