import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L18-EMBEDS-UNREAD',
  title: 'the votes that are embedded in a message are not observed',
  fix: 'Call observe for each vote of ballotsIn(message), not only for the message itself. The list also has the votes that the message carries.',
  step: 2,
};
