import { tendermintView } from './view.ts';
import type { Rule } from '../../harness/trace/checker.ts';

const paper = 'Buchman, Kwon & Milosevic 2018';

/** The Tendermint rules that failure reports cite in task 20. */
export const tendermintRules = {
  /** The parts of `proposing` and `prevoting` that hold before the lesson adds locks and validValue. */
  proposingInTurn: {
    id: 'PROPOSING',
    name: "Only the round's proposer proposes a value, once, when it starts that round",
    source: `${paper}, Algorithm 1, lines 11 to 21`,
  },
  prevotingOnce: {
    id: 'PREVOTING',
    name: "A validator prevotes once in each round, and only for nil or for a valid value from that round's proposer",
    source: `${paper}, Algorithm 1, line 22`,
  },
  proposing: {
    id: 'PROPOSING',
    name: "The round's proposer proposes its validValue, or a new value if it has none",
    source: `${paper}, Algorithm 1, lines 11 to 21`,
  },
  prevoting: {
    id: 'PREVOTING',
    name: 'A validator prevotes a new value if that value is valid and no other value is locked',
    source: `${paper}, Algorithm 1, line 22`,
  },
  unlocking: {
    id: 'UNLOCKING',
    name: 'A locked validator prevotes another value only after a prevote quorum for it, in its locked round or later',
    source: `${paper}, Algorithm 1, line 28`,
  },
  proof: {
    id: 'VALID-ROUND',
    name: "A validator prevotes on a proposal with a validRound once it has that round's prevote quorum for the value",
    source: `${paper}, Algorithm 1, line 28`,
  },
  locking: {
    id: 'LOCKING',
    name: 'A validator that has prevoted, but not yet precommitted, precommits a valid value or nil once that has a prevote quorum in the current round',
    source: `${paper}, Algorithm 1, lines 36 to 46`,
  },
  power: {
    id: 'POWER',
    name: 'A quorum is strictly more than two thirds of the voting power',
    source: `${paper}, §2.1, Algorithm 1`,
  },
  deciding: {
    id: 'DECIDING',
    name: 'A precommit quorum for one valid value, in any single round, decides that value',
    source: `${paper}, Algorithm 1, line 49`,
  },
  rounds: {
    id: 'ROUNDS',
    name: 'A validator starts the next round on its precommit timeout, or skips to a later round that enough validators have reached',
    source: `${paper}, Algorithm 1, lines 47, 55, 65`,
  },
  timeouts: {
    id: 'TIMEOUTS',
    name: 'A timeout applies only to the height, round and step for which it was set',
    source: `${paper}, Algorithm 1, lines 57 to 67`,
  },
  waiting: {
    id: 'WAITING',
    name: 'A validator starts each timeout as soon as its condition holds, and moves on when it expires',
    source: `${paper}, Algorithm 1, lines 21, 34, 47 and 57 to 67`,
  },
  patience: {
    id: 'PATIENCE',
    name: 'Timeouts grow with each round, so that a round is eventually long enough',
    source: `${paper}, §3.2`,
  },
  everyOrder: {
    id: 'EVERY-ORDER',
    name: 'A rule applies as soon as its conditions hold, in whatever order the messages arrived',
    source: `${paper}, Algorithm 1, §3`,
  },
  keeping: {
    id: 'STABLE',
    name: 'A validator persists its state and each message that it signs before sending the message',
    source: 'CometBFT specification, crash recovery; Buchman, Kwon & Milosevic 2018, §2.1',
  },
  resuming: {
    id: 'RESUME',
    name: 'A crash can follow any write, so each write must save a state from which the validator can continue',
    source: 'CometBFT specification, crash recovery',
  },
  progress: tendermintView.liveness,
} as const satisfies Record<string, Rule>;
