import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L20-SKIP-TOO-EASY',
  title: 'the validator skips to a later round that only a third of the power, or less, has reached',
  fix: 'Skip only if 3 * power > ctx.totalPower for the different signers of that one round. Count each signer once, however many messages it has sent.',
  step: 3,
};
