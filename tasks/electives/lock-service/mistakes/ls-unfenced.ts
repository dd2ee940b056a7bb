import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'LS-UNFENCED',
  title: 'the storage server accepts a stale token',
  symptom: 'A holder that was paused past its lease overwrites the next holder’s work.',
  why: 'The lock service seems to guarantee that only the current holder contacts the storage server.',
  fix: 'Reject every token below the highest that you have accepted for that lock.',
  hints: [
    'You accepted a write with token 10, and now a request with token 9 arrives. What do you know about its sender?',
    'The resource compares each request’s token with the latest token that it has seen. Chubby calls these tokens sequencers (Burrows 2006, §2.4).',
    'In both handlers, compare the tokens as numbers before changing anything. Check that the highest token is recorded, so that there is something to compare with.',
  ],
  source: 'Burrows 2006, §2.4',
  step: 4,
  affects: ['onRead', 'onWrite'],
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'the storage server accepts a stale token after a write with a higher token',
      seen: ({ rows }) =>
        rows({ tag: 'after-write', kind: 'ok', details: { isAccepted: true } }).length > 0 &&
        rows({ tag: 'after-read' }).length === 0,
    },
    {
      kind: 'rule',
      weight: 0,
      says: 'one holder overwrote another holder’s update',
      seen: ({ broke }) => broke('NO-LOST-UPDATE'),
    },
  ],
};
