import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'LS-DUE-AT-ONCE',
  title: 'a lease is reported before this server has known it for its ttlMs',
  fix: 'Store ctx.now() plus ttlMs when you first see a lease, and report it only when ctx.now() has reached that time.',
  step: 3,
};
