import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L6-RESULT-CHANGED',
  title: 'the reply is not the unchanged result of the state machine',
  fix: 'Pass applied.result itself to ctx.reply. It already has ok and a value or an error, so there is nothing to wrap, unpack or default.',
  step: 1,
};
