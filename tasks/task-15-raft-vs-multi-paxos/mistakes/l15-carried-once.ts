import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L15-CARRIED-ONCE',
  title: 'entries are counted per position or per message, instead of each time one is sent',
  fix: 'Add up the lengths of entries over the messages. Every copy costs bandwidth, and one message can carry many.',
  step: 4,
};
