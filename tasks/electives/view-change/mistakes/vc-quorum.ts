import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VC-QUORUM',
  title: 'a NEW-VIEW is accepted without valid VIEW-CHANGEs for its view from 2f + 1 replicas',
  symptom:
    'A faulty primary builds its view from duplicates or old messages, none of which reports the committed request.',
  why: 'Each VIEW-CHANGE is valid on its own.',
  hints: [
    'The primary includes its own message three times, or three from an earlier view. What could they fail to report?',
    'A NEW-VIEW needs valid VIEW-CHANGEs for the new view from 2f + 1 replicas (Castro & Liskov 1999, §4.4, §4.5.1).',
    'Enter a view only if isValidNewView accepts its NEW-VIEW. There, require valid VIEW-CHANGEs for exactly that view from 2f + 1 different replicas. Count their signers in a set.',
  ],
  fixes: {
    isValidNewView:
      "Require valid VIEW-CHANGEs for exactly the NEW-VIEW's view, from 2f + 1 different replicas. Check each message's view, and count the signers in a set.",
    onNewView: 'In onNewView, enter a view only if isValidNewView accepts the message. ctx.enterView checks nothing.',
  },
  source: 'Castro & Liskov 1999, §4.4, §4.5.1',
  step: 6,
};
