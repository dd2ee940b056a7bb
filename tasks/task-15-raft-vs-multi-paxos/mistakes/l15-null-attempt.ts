import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L15-NULL-ATTEMPT',
  title: 'a message that starts no election gives null instead of undefined',
  fix: 'Return undefined for these messages. Any other result counts as a term or ballot.',
  step: 2,
};
