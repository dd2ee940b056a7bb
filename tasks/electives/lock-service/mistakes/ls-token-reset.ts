import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'LS-TOKEN-RESET',
  title: "a lock's tokens don't increase from one grant to the next",
  symptom: "The storage server can't tell the old holder from the new holder, or rejects the new holder.",
  why: 'The counter is often stored in the lease, and is deleted with it.',
  hints: [
    'A lock is released and acquired again at once. Where does the new token come from?',
    "A lock's generation number rises whenever it goes from free to held (Burrows 2006, §2.3, §2.4).",
    "Use the entry's index as the token. Or keep a counter in state.machine that rises with every grant, and is not deleted with the lease.",
  ],
  source: 'Burrows 2006, §2.4',
  step: 1,
  affects: ['applyEntry', 'findExpired'],
};
