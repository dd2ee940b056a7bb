import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L17-FORGED-REQUEST-BLOCKS',
  title: 'a request is remembered before its signature is checked, so a forged copy blocks the real one',
  fix: 'Check the signature first, and change no state for a request that fails it.',
  step: 1,
};
