import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L14-OLD-PROMISE',
  title: 'a promise for an earlier ballot counts for the current one',
  fix: 'Count a promise only if request.n equals state.ballot by ctx.compare, and store it with no await after that check. The acceptor may have voted since its earlier promise.',
  step: 4,
};
