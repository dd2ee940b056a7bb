import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'LS-UNFENCED',
  title: 'the storage server accepts an outdated token',
  symptom: 'A holder that was paused past its lease overwrites the next holder’s work.',
  why: 'The lock service seems to guarantee that only the holder gets this far.',
  fix: 'Refuse every token below the highest that you have accepted for that lock.',
  hints: [
    'Token 10 has written, and now token 9 arrives. What do you know about its sender?',
    'The resource checks a request’s sequencer against the latest that it has seen (Burrows 2006, §2.4).',
    'In both handlers, compare the tokens as numbers before changing anything, and record an accepted one.',
  ],
  source: 'Burrows 2006, §2.4',
  affects: ['onRead', 'onWrite'],
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'a lower token is accepted after a write',
      seen: ({ rows }) => rows({ tag: 'after-write', kind: 'ok', details: { isAccepted: true } }).length > 0,
    },
  ],
};
