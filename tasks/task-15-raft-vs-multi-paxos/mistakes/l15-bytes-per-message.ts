import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L15-BYTES-PER-MESSAGE',
  title: 'the bytes are divided by the number of messages, instead of by the committed commands',
  fix: 'Divide the sum of the bytes by the same number of commands as the messages. One command needs several messages.',
  step: 3,
};
