import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L12-SAVES-TOO-EARLY',
  title: 'the write to disk does not include the whole vote and its promise',
  fix: 'Set promised, acceptedN and acceptedV first, and then call ctx.persist() once. That call saves the state as it is at that moment.',
  step: 3,
  affects: ['onAccept'],
};
