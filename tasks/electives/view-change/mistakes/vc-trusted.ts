import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VC-TRUSTED',
  title: "the NEW-VIEW's pre-prepares are not fully verified",
  symptom: 'A faulty new primary drops or replaces a committed request, and the backups prepare its version.',
  why: 'After replacing a faulty primary, it is easy to assume that the next one is correct.',
  hints: [
    'A NEW-VIEW contains the VIEW-CHANGEs that the primary used. Given those, is the primary free to choose its pre-prepares? Which of your functions could tell a backup what they must be?',
    "A backup accepts a NEW-VIEW only if its pre-prepares follow from its VIEW-CHANGEs. It checks that by repeating the primary's computation (Castro & Liskov 1999, §4.4).",
    "In isValidNewView, call planNewView with the message's viewChanges. Require exactly one pre-prepare for each item of that plan, in order, with the same sequence number and request. Each must also be for the message's view, be validly signed by that view's primary, and have the digest of its request.",
  ],
  source: 'Castro & Liskov 1999, §4.4',
  step: 7,
};
