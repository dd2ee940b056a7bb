import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VR-OWN-LOG',
  title: 'the new primary leaves out its own log when it chooses the most recent one',
  fix: 'Compare your own log and lastNormalView with those of the messages. Yours is one of the f + 1, and may be the only one with a committed operation.',
  step: 2,
};
