import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L17-EARLY',
  title: 'votes that arrive early are dropped, or are not counted when the message that they waited for arrives',
  symptom:
    'Prepares or commits arrive before the pre-prepare, or before the request is prepared. The replica ignores them. They are never resent, so the replica is stuck for ever.',
  why: 'Each handler checks that the previous phase is over, as if all replicas moved in lockstep. But messages can be reordered, and another replica may be two phases ahead.',
  hints: [
    'The pre-prepare takes 500 ms to reach this replica, and all other messages take 1 ms. Which messages arrive first, and what does your code do with them?',
    "A replica accepts a prepare or commit, and adds it to its log, if the signature is correct, the view is its own, and the number lies between the watermarks (Castro & Liskov 1999, §4.2). It needn't have the pre-prepare yet.",
    'Store every valid vote first, whatever else has arrived. Then call one function that checks everything that the stored messages now allow. Call it in every handler that stores something, onPrePrepare included.',
  ],
  fixes: {
    onPrePrepare:
      'When you accept a pre-prepare, keep the votes that are already stored for its slot, and count them at once. They may have arrived first, and no further vote may come.',
    onPrepare:
      "Store every valid prepare, even if its pre-prepare hasn't arrived yet. Then check everything that the stored messages now allow.",
    onCommit:
      "Store every valid commit, even if its pre-prepare hasn't arrived or the request isn't prepared yet. Then check everything that the stored messages now allow.",
  },
  source: 'Castro & Liskov 1999, §4.2',
  step: 3,
  affects: ['onPrePrepare', 'onPrepare', 'onCommit'],
};
