import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L5-REQUEST-TERM',
  title: "after a reply with a higher term, the server steps down into its request's term instead",
  fix: 'Adopt reply.term. request.term is your own old term, in which you have already voted.',
  step: 4,
};
