import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VC-NESTED',
  title: 'a signature inside a certificate is not verified',
  symptom: 'A faulty replica invents a certificate from a high view, and it replaces a committed request.',
  why: 'The outer signature is valid, but it only proves who assembled the message.',
  hints: [
    'A faulty replica signs its VIEW-CHANGE properly. What does that prove about the prepares in it?',
    'A certificate consists of a valid pre-prepare and 2f valid prepares (Castro & Liskov 1999, §4.4).',
    "Call ctx.verify on each certificate's pre-prepare, and on every prepare that you count, not only on the VIEW-CHANGE itself.",
  ],
  source: 'Castro & Liskov 1999, §4.4',
  step: 2,
};
