import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'LS-READ-UNFENCED',
  title: 'a read does not raise the highest token',
  symptom: 'The old holder’s write lands between the new holder’s read and write, and is lost.',
  why: 'A read changes no data, so it seems to need no record.',
  fix: 'Record and persist the token of every accepted request.',
  hints: [
    'C2 has read the counter, and C1’s late write arrives. What will C2 write?',
    'The resource compares each request’s token with the latest token that it has seen. Chubby calls these tokens sequencers (Burrows 2006, §2.4).',
    'Store the token in onRead as you do in onWrite.',
  ],
  source: 'Burrows 2006, §2.4',
  step: 5,
  affects: ['onRead', 'onWrite'],
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'the storage server accepts a stale token after a read with a higher token',
      seen: ({ rows }) => rows({ tag: 'after-read', kind: 'ok', details: { isAccepted: true } }).length > 0,
    },
    {
      kind: 'rule',
      weight: 0,
      says: 'one holder overwrote another holder’s update',
      seen: ({ broke }) => broke('NO-LOST-UPDATE'),
    },
  ],
};
