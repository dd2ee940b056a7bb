import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L11-ALWAYS-NACK',
  title: 'after its first promise, the acceptor rejects even higher ballots',
  fix: "Reject only if compareBallots says that the prepare's ballot is lower. Operators don't order ballot objects: > is always false for them, and <= is always true.",
  step: 3,
};
