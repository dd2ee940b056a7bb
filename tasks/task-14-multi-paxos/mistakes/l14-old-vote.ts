import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L14-OLD-VOTE',
  title: "a vote for this server's earlier ballot counts for the current one",
  fix: 'Ignore a reply unless request.n equals state.ballot by ctx.compare, and start each proposal with a new list of voters. The node never clears state.votes.',
  step: 5,
};
