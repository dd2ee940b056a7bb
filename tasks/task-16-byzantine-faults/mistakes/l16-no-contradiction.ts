import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L16-NO-CONTRADICTION',
  title: 'the original is not sent when there is no conflicting message',
  fix: 'view.lies.contradict returns undefined for some messages. Return a list with the original in that case.',
  step: 5,
};
