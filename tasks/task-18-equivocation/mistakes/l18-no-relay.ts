import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L18-NO-RELAY',
  title: 'evidence from a peer is kept, but not sent on to the other peers',
  fix: 'Send new evidence to all peers whether you found it or received it. The peer that sent it may be Byzantine, and may have told only you.',
  step: 2,
};
