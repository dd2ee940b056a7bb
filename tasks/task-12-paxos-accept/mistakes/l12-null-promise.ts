import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L12-NULL-PROMISE',
  title: 'the ballot is compared with promised even when that is null',
  fix: 'Check state.promised for null before you call ctx.compare. An acceptor that has promised nothing accepts any ballot.',
  step: 3,
};
