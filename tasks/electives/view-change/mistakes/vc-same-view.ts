import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VC-SAME-VIEW',
  title: 'only VIEW-CHANGEs for one and the same view count towards the f + 1',
  fix: 'Count a replica for every view up to the one that it asks for. Move to the highest view that f + 1 have reached or passed.',
  step: 4,
};
