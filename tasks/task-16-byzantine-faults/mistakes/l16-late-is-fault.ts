import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L16-LATE-IS-FAULT',
  title: 'a late message counts as a crash or an omission, although a correct node may be slow',
  fix: 'Treat a late observation like a sent one: the node did send the message. Only a miss or a restart shows a crash.',
  step: 1,
};
