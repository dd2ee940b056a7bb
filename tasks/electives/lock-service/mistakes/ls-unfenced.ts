import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'LS-UNFENCED',
  title: 'the storage server accepts a stale token',
  symptom: "A holder that was paused past its lease overwrites the next holder's work.",
  why: 'The lock service seems to guarantee that only the current holder contacts the storage server.',
  hints: [
    'You accepted a write with token 10, and now a request with token 9 arrives. What do you know about its sender?',
    'The resource remembers the latest token, and rejects an earlier holder whose token is lower. Chubby calls these tokens sequencers (Burrows 2006, §2.4).',
    'Before you change anything, compare the request\'s token with the highest one recorded for that lock, as numbers. Return the error "fenced" if it is lower. Record the token of each write that you accept, so that there is something to compare with.',
  ],
  fixes: {
    onWrite:
      'In onWrite, first compare the token with the highest one recorded for that lock, as numbers. If it is lower, return the error "fenced" and change nothing. Otherwise record the token together with the value.',
    onRead:
      'In onRead, first compare the token with the highest one recorded for that lock, as numbers. If it is lower, return the error "fenced" and change nothing.',
  },
  source: 'Burrows 2006, §2.4',
  step: 4,
  affects: ['onRead', 'onWrite'],
};
