import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L17-PARTIAL-DIGEST',
  title: "the pre-prepare's digest is not the digest of the whole signed request",
  fix: 'Put the unchanged request into the pre-prepare, with ctx.digest of that whole request, not of its op. Backups compute the digest again, and compare the two.',
  step: 1,
};
