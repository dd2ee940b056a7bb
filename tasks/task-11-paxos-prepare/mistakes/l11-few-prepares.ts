import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L11-FEW-PREPARES',
  title: 'the prepare goes to half of the acceptors or fewer',
  fix: 'Send it to every acceptor in ctx.peers. The proposer is not an acceptor, so it needs more than half of them to answer.',
  step: 2,
};
