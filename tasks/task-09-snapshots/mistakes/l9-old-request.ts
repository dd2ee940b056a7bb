import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L9-OLD-REQUEST',
  title: 'a reply counts although its request is from an earlier term',
  fix: 'Ignore the reply unless request.term equals currentTerm. Checking reply.term is not enough: a follower that rejects an old request replies with its own, current term.',
  step: 5,
};
