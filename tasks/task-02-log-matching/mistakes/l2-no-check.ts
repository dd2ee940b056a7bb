import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L2-NO-CHECK',
  title: 'the follower accepts a message without comparing its log at prevLogIndex',
  fix: 'Before you accept, reject the message unless ctx.log.termAt(state, prevLogIndex) equals prevLogTerm. A success tells the leader that the logs match up to there.',
  step: 1,
};
