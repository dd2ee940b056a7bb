import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L10-REPLIES-AT-ONCE',
  title: 'onRequest reports success for a command that it has only proposed',
  fix: 'Return undefined after ctx.propose. That call only appends the command, and the node sends the reply once it has an outcome.',
  step: 2,
};
