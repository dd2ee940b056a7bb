import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L12-NO-REJECTION',
  title: 'the acceptor accepts a ballot even if it has promised a higher one',
  fix: 'Return a nack, and change nothing, if ctx.compare says that n is below state.promised. The operator < cannot tell: it is false for any two ballot objects.',
  step: 3,
};
