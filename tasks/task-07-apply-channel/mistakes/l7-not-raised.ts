import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L7-NOT-RAISED',
  title: 'lastApplied is not raised after a command, so the same entry is executed again',
  fix: "Set state.lastApplied to the entry's index once the command has finished. Neither ctx.execute nor ctx.apply does that for you.",
  step: 1,
};
