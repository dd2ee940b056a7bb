import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L14-OLD-SLOTS-RESENT',
  title: "slots that were left open under this server's earlier ballot are resent under its new ballot",
  fix: 'Empty state.votes, and any other list of open proposals, when you take over. The new promises may require other values in those slots.',
  step: 6,
};
