import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L16-OTHERS-GET-NOTHING',
  title: 'an equivocating server sends nothing to the nodes outside behaviour.to',
  fix: 'Return a list with the original message for them. The server must tell two stories, so the other nodes need the true one.',
  step: 5,
};
