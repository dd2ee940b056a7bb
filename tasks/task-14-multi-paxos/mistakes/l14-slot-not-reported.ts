import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L14-SLOT-NOT-REPORTED',
  title: 'a slot with a no-op or a retry is not reported with its chosen command',
  fix: 'Call ctx.apply for every slot, with the command as it was chosen. Only the state machine gets the no-op: the node needs the original command to answer the client.',
  step: 1,
};
