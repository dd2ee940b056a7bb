import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'LS-TOKEN-RESET',
  title: 'a lock’s tokens don’t rise from one grant to the next',
  symptom: 'The storage server can’t tell the old holder from the new one, or refuses the new one.',
  why: 'The counter is often stored in the lease, and is deleted with it.',
  fix: 'Take tokens from something that rises with every grant and outlives the lease.',
  hints: [
    'A lock is released and acquired again at once. Where does the new token come from?',
    'A lock’s generation number rises whenever it goes from free to held (Burrows 2006, §2.3, §2.4).',
    'Keep a counter in state.machine that is never reset, or use the entry’s index.',
  ],
  source: 'Burrows 2006, §2.4',
  affects: ['applyEntry', 'findExpired'],
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'a token fails to rise on the same server',
      seen: ({ rows }) => rows({ tag: 'same-server', kind: 'token' }).length > 0,
    },
  ],
};
