import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L17-COMMIT-COUNT',
  title: 'a request counts as committed with commits from too few different replicas',
  symptom:
    'A replica executes a request after only two commits, including its own. Nothing goes wrong within one view. But the next primary may hear from neither replica, and assign the sequence number to another request.',
  why: '2f prepares are enough to prepare a request, so 2f or f + 1 commits also look sufficient. The bug only shows during a view change.',
  hints: [
    'Which replicas have sent a matching commit when your replica executes the request? How many different ones are they?',
    'A request is committed at a replica once a quorum of different replicas has sent matching commits, possibly including the replica itself (committed-local in Castro & Liskov 1999, §4.2).',
    "Count each signer of a matching commit once, and add this replica's own commit. Execute the request only if that sum is a quorum, as your current step defines it.",
  ],
  source: 'Castro & Liskov 1999, §4.2',
  step: 4,
  affects: ['onPrePrepare', 'onPrepare', 'onCommit'],
};
