import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L20-FALSY-VALUE',
  title: 'a falsy value, such as the empty string, is treated as invalid or missing',
  fix: 'Let only ctx.isValid judge a value. To see whether you have a proposal, test the message and not its value.',
  step: 1,
};
