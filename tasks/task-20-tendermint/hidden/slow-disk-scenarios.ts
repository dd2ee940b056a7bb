// Scenarios in which a validator reaches another step, round or height while one of its writes is unfinished.

import { expect, inOrder, slowDisk, tendermintRules, votesOn, wait } from '#harness/suite';
import type { Scenario, ScriptStep } from '#harness/suite';
import type { NodeId } from '#tasks/task-20-tendermint';
import { aAtHeight2, aInRound0, nil } from './calls.ts';
import { amongPuppets, deliver, receivesWhileWriting, sends } from './scenarios.ts';

/**
 * Runs the steps during a slow write at `node`. Catches code that resumes after the write and assumes that the state is
 * unchanged.
 */
const whileWriting = (node: NodeId, ...stepGroups: readonly (readonly ScriptStep[])[]): readonly ScriptStep[] => [
  slowDisk(node, 3000),
  ...stepGroups.flatMap((steps) => [...steps, wait(10)]),
  slowDisk(node, 0),
  wait(4000),
];

const nilVotesAtHeight2 = votesOn(null, 0, { height: 2 });
const [aAtHeight2Round1, bAtHeight2Round1] = [votesOn('A', 1, { height: 2 }), votesOn('B', 1, { height: 2 })];

/**
 * Gives S4 split prevotes at height 2 and waits for it to precommit nil on timeout. One more prevote for A would
 * complete a quorum.
 */
const precommitNilAtHeight2: readonly ScriptStep[] = [
  ...deliver(
    'S4',
    aAtHeight2.proposal('S2'),
    aAtHeight2.prevote('S1'),
    nilVotesAtHeight2.prevote('S2'),
    nilVotesAtHeight2.prevote('S3'),
  ),
  wait(600),
];

const messagesDecidingA = [
  aInRound0.proposal('S1'),
  aInRound0.precommit('S1'),
  aInRound0.precommit('S2'),
  aInRound0.precommit('S3'),
];

export const slowDiskScenarios: readonly Scenario[] = [
  amongPuppets('S4', {
    name: 'S4 has a slow disk, and gets the messages that decide height 1, and then votes for height 2',
    situations: [
      inOrder(
        'the last prevote for height 2 arrived during a write',
        receivesWhileWriting('S4', aAtHeight2.prevote('S2')),
        sends('S4', { height: 2 }),
      ),
    ],
    lastHeight: 2,
    script: [
      // Sent twice, so that a solution that serializes its handlers processes the duplicates after height 1 has ended.
      ...whileWriting(
        'S4',
        deliver('S4', ...messagesDecidingA, ...messagesDecidingA),
        precommitNilAtHeight2,
        deliver('S4', aAtHeight2.prevote('S2')),
      ),
      expect(
        [{ node: 'S4', field: 'height', atMost: 2 }],
        'S4 must not go beyond height 2, because the others have precommitted only at height 1',
        tendermintRules.deciding,
      ),
    ],
  }),
  amongPuppets('S2', {
    name: 'S2 has a slow disk and is the first proposer of height 2, where the others reach round 1',
    situations: [
      inOrder(
        'the prevotes of round 1 arrived during a write, and S2 voted in that round',
        receivesWhileWriting('S2', bAtHeight2Round1.prevote('S4')),
        sends('S2', { height: 2, round: 1 }),
      ),
    ],
    lastHeight: 2,
    script: whileWriting(
      'S2',
      deliver('S2', nil(1).prevote('S1'), ...['S1', 'S3', 'S4'].map(aInRound0.precommit), aInRound0.proposal('S1')),
      deliver(
        'S2',
        aAtHeight2Round1.proposal('S3'),
        bAtHeight2Round1.proposal('S3'),
        ...['S1', 'S3', 'S4'].map(bAtHeight2Round1.prevote),
      ),
    ),
  }),
];
