import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L15-REPLY-ATTEMPT',
  title: 'a reply to an election request counts as an attempt',
  fix: 'Return undefined if isReply is true. A reply has the requestType and stamp of its request, but its sender is a voter, not a candidate.',
  step: 2,
};
