import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VC-CHECKPOINT',
  title: "the new view's plan does not start after the highest checkpoint",
  symptom:
    'The new primary proposes null requests for sequence numbers that are already executed, because their certificates were discarded.',
  why: 'The paper calls this number min-s, although it is a maximum.',
  hints: [
    'One replica has a checkpoint at 4, and has discarded its certificates. Does a missing certificate for 3 mean that sequence number 3 is unused?',
    "The new view's pre-prepares start right after the latest stable checkpoint among the VIEW-CHANGEs (min-s in Castro & Liskov 1999, §4.4).",
    'In planNewView, find the highest checkpoint.seq in the messages, comparing them as numbers. Start the plan at the next number, and ignore the certificates below it.',
  ],
  source: 'Castro & Liskov 1999, §4.4',
  step: 3,
};
