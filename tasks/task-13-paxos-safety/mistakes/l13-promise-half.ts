import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L13-PROMISE-HALF',
  title: 'the promises of half of the acceptors or fewer justify a proposal',
  fix: 'Pass the promises to isFromMajority with trace.acceptors, even if none reports a vote. The acceptors that have not promised could still choose another value.',
  step: 3,
};
