import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L12-FEW-REQUESTS',
  title: 'the accept request goes to half of the acceptors or fewer',
  fix: 'Send it to every acceptor in ctx.peers, whatever that acceptor has reported. A value needs new votes from a majority under this ballot.',
  step: 2,
};
