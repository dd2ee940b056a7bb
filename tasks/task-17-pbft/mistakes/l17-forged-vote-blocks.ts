import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L17-FORGED-VOTE-BLOCKS',
  title: 'a vote is recorded or marked as seen before its signature is checked, so a forged vote blocks the real one',
  fix: 'Check the signature first, and change no state for a vote that fails it. Anyone can send a vote in the name of a correct replica.',
  step: 3,
};
