import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L20-LOCK-VOLATILE',
  step: 7,
  title: 'the lock does not survive a restart',
  symptom:
    'A validator locks A, crashes, and restarts without its lock. It never votes twice in one round, but it prevotes B in the next round.',
  why: 'The code persists the vote to avoid voting twice. But the lock is also a promise, and it applies to all later rounds.',
  hints: [
    'Your validator precommits A and crashes. After the restart, it must remember which votes it has signed. What else must it remember?',
    "The lock is part of what a precommit promises, so it must be as durable as the vote (CometBFT specification, write-ahead log; Buchman, Kwon & Milosevic 2018, lines 36 to 41 of the paper's Algorithm 1).",
    'Assign lockedValue, lockedRound, validValue and validRound before the persist that covers the precommit, and leave them alone in onStart. If you rebuild them from a log, make sure that the log has everything you need.',
  ],
  fixes: {
    onStart:
      'In onStart, keep lockedValue, lockedRound, validValue and validRound as they were saved. If you rebuild them from a log, make sure that the log has everything you need.',
    onPrevote:
      'When you precommit a value, assign lockedValue and lockedRound first. Then the write that saves the precommit also saves the lock, before the vote is sent.',
    onProposal:
      'When you precommit a value, assign lockedValue and lockedRound first. Then the write that saves the precommit also saves the lock, before the vote is sent.',
  },
  source: 'CometBFT specification, write-ahead log',
  signals: [
    {
      kind: 'trace',
      weight: 4,
      says: 'after a restart, a validator prevoted a different value than it had precommitted',
      seen: ({ tendermint }) =>
        tendermint.turns.some(({ isRestarted }) => isRestarted) &&
        !tendermint.turns.some(({ isRestarted }) => !isRestarted) &&
        !tendermint.contradictions.some(({ isRestarted }) => isRestarted),
    },
  ],
};
