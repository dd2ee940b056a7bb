import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L20-LOCK-VOLATILE',
  title: 'the lock does not survive a restart',
  symptom:
    'A validator locks A, crashes, and comes back without its lock. It signs nothing twice. Yet it prevotes B in the next round, as if it had never precommitted A.',
  why: 'The vote is on disk, because everybody knows that voting twice is forbidden. But the lock is a promise as well, for all later rounds.',
  fix: 'Set the lock first, then persist it in one write with the precommit, then send. After a restart, use the lock that is on disk.',
  hints: [
    'Your validator has precommitted A, and crashes. When it is back, it must know what it must not sign again. What else must it know?',
    'The lock is part of what a precommit promises, so it must be as durable as the vote (CometBFT specification, write-ahead log; Buchman, Kwon & Milosevic 2018, Algorithm 1, lines 36 to 41).',
    'Assign lockedValue, lockedRound, validValue and validRound before the persist that covers the precommit, and leave them alone in onStart. If you rebuild them from a log, make sure that the log has everything you need.',
  ],
  source: 'CometBFT specification, write-ahead log',
  signals: [
    {
      kind: 'trace',
      weight: 4,
      says: 'after a restart, a validator switched from the value that it had precommitted to another one',
      seen: ({ tendermint }) =>
        tendermint.turns.some(({ isRestarted }) => isRestarted) &&
        !tendermint.turns.some(({ isRestarted }) => !isRestarted) &&
        !tendermint.contradictions.some(({ isRestarted }) => isRestarted),
    },
  ],
};
