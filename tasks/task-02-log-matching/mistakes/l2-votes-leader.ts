import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L2-VOTES-LEADER',
  title: 'the follower records a vote for the leader, although it has not voted in that term',
  fix: 'Set votedFor to null when the term rises. An AppendEntries asks for no vote, and the node remembers the leader for you.',
  step: 1,
};
