import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'WR-LATE-ACK-TERM',
  title:
    'after waiting for a write or a timer, a follower acknowledges entries in a term that it has reached meanwhile',
  fix: "Put the request's term into the acknowledgement, or check the term again after the wait. A later leader would take the answer for one about its own entries.",
  step: 3,
};
