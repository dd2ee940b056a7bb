import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'WR-DEPOSED-TIMER',
  title: 'a former leader has no election timer',
  symptom:
    'After it has stepped down, a server never runs for leader again. If only its log is up to date, the cluster stops.',
  why: "A leader needs no election timer, and the next leader's first heartbeat usually starts it again.",
  hints: [
    'A leader learns of a higher term from a reply, and then hears nothing more. Which of its timers is running?',
    'Every follower starts an election if it hears from no leader for an election timeout (Raft Fig. 2, followers).',
    "Restart the election timer wherever a leader becomes a follower. Don't leave that to the next heartbeat.",
  ],
  source: 'Raft §5.2',
  step: 1,
  signals: [
    {
      kind: 'test',
      weight: 3,
      says: 'a server that had stepped down never started an election',
      seen: ({ broke, failedScenario, passed }) =>
        failedScenario('deposed-leader') && broke('LIVE') && passed('elects a leader and keeps it while nothing fails'),
    },
  ],
};
