import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VR-DUPLICATE',
  title: 'a repeated message counts twice',
  symptom: 'Fewer than f + 1 replicas form a “quorum”, which can miss a committed operation.',
  why: 'A counter or list works until the network duplicates a message.',
  hints: [
    'The same message arrives twice. How many replicas have you heard from?',
    'The messages must come from different replicas (VR Revisited §4.2, §4.3).',
    'Store the messages that you collect in a Map or Set, by message.replica. Then count the senders, not the messages.',
  ],
  source: 'VR Revisited §4.2, §4.3',
  step: 1,
};
