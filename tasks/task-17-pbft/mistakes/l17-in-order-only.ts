import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L17-IN-ORDER-ONLY',
  title: 'a pre-prepare is ignored unless it has the next sequence number',
  fix: 'Accept any number between the watermarks. Pre-prepares can overtake each other, and are not sent again.',
  step: 2,
};
