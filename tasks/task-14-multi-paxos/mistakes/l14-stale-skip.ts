import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L14-STALE-SKIP',
  title: 'a leader or candidate does not step down when it sees a higher ballot',
  symptom:
    'A server keeps acting as leader after another server is elected with a higher ballot. Its accept requests ' +
    'are always rejected, and its clients wait. Or it proposes under a new ballot without running phase 1.',
  why:
    'Leadership looks like a permanent role. But it is valid for only one ballot, and only until the server sees ' +
    'a higher one.',
  hints: [
    'Under which ballot does this server act as the leader? Which servers have promised exactly that ballot, and has it seen a higher one since?',
    'A leader may skip phase 1 for later slots only while it uses the ballot that a majority has promised ' +
      '(Paxos Made Simple §3).',
    'When any message shows a ballot above state.ballot, set the role to follower and state.ballot to null. This applies to candidates too. Do it in onBallot, and call that from both handlers.',
  ],
  fixes: {
    'onBallot':
      "If n is above state.ballot, set the role to follower and state.ballot to null, as a leader and as a candidate. Don't just switch to a higher ballot: no majority has promised that one.",
    'onPrepare':
      "When you promise a ballot above state.ballot, step down too: set the role to follower and state.ballot to null. Calling onBallot with the prepare's ballot does that.",
    'onAccept':
      "When you accept a ballot above state.ballot, step down too: set the role to follower and state.ballot to null. Calling onBallot with the request's ballot does that.",
  },
  source: 'Paxos Made Simple §2.4, §3',
  step: 2,
};
