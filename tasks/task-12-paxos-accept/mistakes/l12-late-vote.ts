import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L12-LATE-VOTE',
  title: 'a vote for another ballot replaces or clears the votes for the current ballot',
  fix: "Ignore a vote unless its ballot is state.ballot, or keep the voters of each ballot apart. Votes arrive in any order, so an acceptor's last vote to arrive may be its older one.",
  step: 5,
};
