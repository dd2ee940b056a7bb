import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L11-NACK-REVERSED',
  title:
    'the comparison with the promised ballot is reversed, so higher ballots are rejected and lower ones are promised',
  fix: "compareBallots(a, b) is negative if a is lower. Reject only if the prepare's ballot is the lower one.",
  step: 3,
};
