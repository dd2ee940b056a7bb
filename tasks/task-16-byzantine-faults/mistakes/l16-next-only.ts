import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L16-NEXT-ONLY',
  title: 'an omission is found only if the node sends directly after the miss',
  fix: 'Remember the miss until the node sends or restarts. Observations of the network, or claims by other nodes, may come between the miss and the send.',
  step: 1,
};
