import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L2-FIRST-ONLY',
  title:
    "if the message's first entry matches, the later ones are not compared, although they may conflict or be missing",
  fix: 'Go on to the next entry after a match: use continue, not break or return. Only the first difference ends the comparison.',
  step: 3,
};
