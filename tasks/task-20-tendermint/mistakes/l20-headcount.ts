import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L20-HEADCOUNT',
  title: 'validators are counted, instead of their voting power',
  fix: 'Add up the power of the different signers with votingPower(messages, ctx), and compare that with ctx.totalPower. Validators can have unequal power.',
  step: 2,
};
