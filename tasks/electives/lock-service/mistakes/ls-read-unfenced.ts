import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'LS-READ-UNFENCED',
  title: 'the storage server does not record the token of a read',
  symptom: "The old holder's write lands between the new holder's read and write, and is lost.",
  why: 'A read changes no data, so it seems to need no record.',
  hints: [
    "A new holder has read the value, and then the old holder's write arrives. What has the storage server already seen that could tell it to reject this write?",
    'The storage server rejects a token that is lower than the highest one that it has seen, in a read or in a write. Chubby calls these tokens sequencers (Burrows 2006, §2.4).',
    'Begin onRead like onWrite. If the token is lower than the one in state.fences for that lock, return the error "fenced". Otherwise store the token there, and call ctx.persist() before you reply.',
  ],
  source: 'Burrows 2006, §2.4',
  step: 5,
  affects: ['onRead', 'onWrite'],
};
