import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VR-NO-JOIN',
  title: 'a replica does not move to the higher view that a message announces',
  fix: "Whenever the message's view is higher than yours, move to exactly that view, even during another view change. Then handle the message as usual.",
  step: 1,
};
