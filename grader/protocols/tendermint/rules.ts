import { tendermintView } from './view.ts';
import type { Rule } from '../../harness/trace/checker.ts';

const paper = 'Buchman, Kwon & Milosevic 2018';

/** The Tendermint rules that failure reports cite in task 20. */
export const tendermintRules = {
  proposing: {
    id: 'PROPOSING',
    name: 'The round’s proposer proposes its valid value, or else a new one',
    source: `${paper}, Algorithm 1, lines 11 to 21`,
  },
  prevoting: {
    id: 'PREVOTING',
    name: 'A validator prevotes a new value if it is valid and nothing else is locked',
    source: `${paper}, Algorithm 1, line 22`,
  },
  unlocking: {
    id: 'UNLOCKING',
    name: 'A locked validator prevotes another value only if it has seen prevotes for it of more than two thirds, from its locked round or a later one',
    source: `${paper}, Algorithm 1, line 28`,
  },
  locking: {
    id: 'LOCKING',
    name: 'A validator locks and precommits the value that more than two thirds have prevoted in its round',
    source: `${paper}, Algorithm 1, lines 36 to 46`,
  },
  power: {
    id: 'POWER',
    name: 'Strictly more than two thirds of the voting power make a quorum',
    source: `${paper}, §2.1, Algorithm 1`,
  },
  deciding: {
    id: 'DECIDING',
    name: 'A value is decided by precommits of more than two thirds in one round, whichever that is',
    source: `${paper}, Algorithm 1, line 49`,
  },
  rounds: {
    id: 'ROUNDS',
    name: 'A validator begins the next round when its timeout fires, or a later one when enough others are there',
    source: `${paper}, Algorithm 1, lines 47, 55, 65`,
  },
  timeouts: {
    id: 'TIMEOUTS',
    name: 'A timeout counts in the height, round and step for which it was set',
    source: `${paper}, Algorithm 1, lines 57 to 67`,
  },
  patience: {
    id: 'PATIENCE',
    name: 'Later rounds wait longer, so that some round is long enough',
    source: `${paper}, §3.2`,
  },
  everyOrder: {
    id: 'EVERY-ORDER',
    name: 'A rule applies as soon as its conditions hold, in whatever order the messages arrived',
    source: `${paper}, Algorithm 1, §3`,
  },
  keeping: {
    id: 'STABLE',
    name: 'What a validator signs, and its lock, are on disk before the message leaves',
    source: 'CometBFT specification, crash recovery; Buchman, Kwon & Milosevic 2018, §2.1',
  },
  progress: tendermintView.liveness,
} as const satisfies Record<string, Rule>;
