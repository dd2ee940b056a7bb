import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L14-EXTRA-NO-OP',
  title: 'the new leader proposes a no-op after the last reported slot, so new commands start one slot too late',
  fix: 'Propose nothing after the last reported slot until a command arrives. The accept requests for the reported slots already finish the work of the old leader.',
  step: 4,
};
