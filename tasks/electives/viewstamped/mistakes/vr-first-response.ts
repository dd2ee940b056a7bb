import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VR-FIRST-RESPONSE',
  title: "a replica's later response, for a higher view, does not replace its first one",
  fix: "Replace the stored response when the same replica responds for a higher view. It may have become that view's primary since.",
  step: 4,
};
