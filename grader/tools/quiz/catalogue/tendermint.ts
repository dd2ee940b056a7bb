import type { Catalogue } from '../change-plan.ts';
import { TendermintScript } from '../scripts/tendermint.ts';

export const tendermint: Catalogue<TendermintScript> = {
  protocol: 'Tendermint',
  assumptions: (servers) =>
    `Assume ${servers} validators with equal voting power, of which at most one may be Byzantine. As in the 2018 paper, nil votes never release a lock.`,
  setup: { servers: 4, checkers: ['TM-AGREE'] },
  Script: TendermintScript,
  changes: [
    {
      name: 'lock-for-one-round',
      task: 'task-20-tendermint',
      description: 'A validator releases its lock when it moves to the next round without having seen a decision.',
      breaks: 'safety',
      explanation:
        'Another validator may have seen the precommit quorum and decided. Only the locks keep a different block from getting a prevote quorum in a later round. Without them, delays alone can cause a fork.',
      card: 'what-does-the-lock-protect-and-from-what',
      puzzle: 'lost-lock',
      async play(script) {
        await script.playRound(0, { proposalTo: 'S2', precommitFrom: 'S1' });
        await script.playRound(1);
      },
    },
    {
      name: 'prevote-only-locked',
      task: 'task-20-tendermint',
      description:
        'A locked validator prevotes nil on every other block, even if the proposal points to a prevote quorum that is newer than the lock.',
      breaks: 'liveness',
      explanation:
        'Prevoting nil is always safe, since a timeout has the same effect. But two correct validators can lock different blocks in different rounds. If another validator then stays silent, no block can get three prevotes.',
      card: 'why-must-it-be-possible-to-get-out-of-a-lock-and-when-is-that-safe',
      edits: [
        { find: 'validRound >= 0 ? lockedRound <= validRound : lockedRound === -1', replace: 'lockedRound === -1' },
      ],
      async play(script) {
        await script.playRound(0, { proposalTo: 'S4', prevoteFrom: 'S1' });
        await script.playRound(1, { prevoteFrom: 'S3' });
        await script.crash('S2');
      },
    },
    {
      name: 'double-timeouts',
      task: 'task-20-tendermint',
      description:
        'A validator doubles its timeouts with each round, instead of adding a constant. They return to their initial length at each new height.',
      breaks: 'nothing',
      explanation:
        'Safety never depends on timeouts. Liveness needs only that they eventually exceed the network’s delay, which doubling achieves too. A late round with a faulty proposer just takes longer.',
      card: 'why-do-time-outs-grow',
      edits: [
        { find: 'const TIMEOUT_INCREMENT_MS = 60;', replace: '' },
        { find: 'INITIAL_TIMEOUT_MS + round * TIMEOUT_INCREMENT_MS', replace: 'INITIAL_TIMEOUT_MS * 2 ** round' },
      ],
    },
  ],
};
