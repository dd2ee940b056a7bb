import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L14-NACK-FIELDS',
  title: 'the nack does not carry the rejected ballot in n and the promised ballot in promised',
  fix: "Copy n from the request, and promised from the server's state. The sender needs the second to step down.",
  step: 2,
};
