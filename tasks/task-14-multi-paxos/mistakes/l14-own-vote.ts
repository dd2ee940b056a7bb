import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L14-OWN-VOTE',
  title: "the leader's vote for its own proposal is not on its disk",
  symptom: 'The leader counts itself towards a majority, crashes, and no longer reports the chosen value.',
  why: 'The leader sends itself no accept request, so its vote bypasses the code in onAccept that persists it.',
  hints: [
    'The leader proposes a value, and restarts a moment later. What does its next promise report for that slot?',
    'The leader is one of the acceptors. An acceptor writes its vote to stable storage before anyone relies on it (Paxos Made Simple §2.5).',
    'Wherever the leader proposes, first store the ballot and the value in state.accepted. Then call ctx.persist(), and then send the accept requests.',
  ],
  source: 'Paxos Made Simple §2.5',
  step: 4,
  affects: ['propose', 'onPromise'],
};
