import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L18-RESENT',
  title: 'known evidence is sent again whenever another copy of it arrives',
  fix: "Remember the accused replicas by name, and send evidence only for a new name. Each copy is another object, so includes and === don't recognize it.",
  step: 2,
};
