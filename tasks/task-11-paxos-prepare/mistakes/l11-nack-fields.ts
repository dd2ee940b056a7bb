import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L11-NACK-FIELDS',
  title: 'the nack does not carry the rejected ballot in n and the promised ballot in promised',
  fix: "Copy n from the prepare, and promised from the acceptor's state. The first says which attempt was rejected, and the second which ballot the proposer has to beat.",
  step: 3,
};
