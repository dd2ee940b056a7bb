import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VC-FORCED',
  title: 'a replica follows others to a view that fewer than f + 1 of them have reached',
  symptom: 'One faulty replica deposes every correct primary, or picks a view in which it is the primary.',
  why: 'In Raft, one message with a higher term is enough.',
  hints: [
    'A faulty replica asks for view 900. Which evidence would show that a correct replica got that far?',
    'A replica joins a view change once f + 1 others have asked for views above its own. It moves to the smallest of those views (Castro & Liskov 1999, §4.5.2).',
    "Take each replica's highest view, and sort these views in descending order. Move to the one at index f, if it exists and is above your own view. Then f + 1 different replicas have reached it.",
  ],
  source: 'Castro & Liskov 1999, §4.5.2',
  step: 4,
  affects: ['onTimeout', 'onViewChange', 'onNewView'],
};
