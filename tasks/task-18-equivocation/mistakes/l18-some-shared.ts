import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L18-SOME-SHARED',
  title: 'only some accepted pre-prepares are shared, such as the first one, or one per digest',
  fix: 'Share the accepted pre-prepare of every slot. The primary can equivocate at any sequence number, and in any view.',
  step: 4,
  affects: ['toEmbed'],
};
