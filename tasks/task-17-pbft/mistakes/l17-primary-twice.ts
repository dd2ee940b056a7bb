import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L17-PRIMARY-TWICE',
  title: 'the primary is counted twice: for its pre-prepare, and for a prepare that it also sends',
  fix: "Ignore a prepare from ctx.primaryOf(view), the primary of the message's view. Its pre-prepare is already its vote.",
  step: 3,
};
