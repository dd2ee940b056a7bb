// The sizes at which a validator must decide without a timeout. The script sends it all messages at once, and each
// quorum of precommits needs the validator's own.

import { replicasOf, requireProgress, startWith, tendermintRules, timersOf, votesOn, wrong } from '#harness/suite';
import type { Size, SizeTable } from '#harness/suite';
import type { NodeId } from '#tasks/task-20-tendermint';
import type { Message } from './calls.ts';
import { deliver } from './scenarios.ts';

// There are no clients and no log of entries. `last-write-scenarios.ts` has the states at a crash.
const axes = {
  // A single validator gets no messages.
  servers: [2, 3, 4, 5, 6, 7],
  // The node delivers one height at a time, so a longer lag would only repeat these.
  heightsBehind: [0, 10],
  // In round 1,100, a timeout that doubles would overflow.
  roundsBehind: [0, 10, 130],
  // Votes that can never be used. The lesson's design reads all stored messages for each new one, so 1,100 are too
  // slow.
  uselessVotes: [0, 10, 130],
  order: ['oldest first', 'newest first'],
} as const;

const FIRST_USELESS_ROUND = 200;

const validatorOf = ({ servers }: Size<typeof axes>): NodeId => `S${servers}`;

/** Returns the others' messages for one height. They come from a round that has another proposer. */
function messagesAt(size: Size<typeof axes>, height: number): readonly Message[] {
  const { servers, roundsBehind } = size;
  const proposerOf = (round: number): NodeId => `S${((height - 1 + round) % servers) + 1}`;
  const round = roundsBehind + Number(proposerOf(roundsBehind) === validatorOf(size));
  const quorum = Math.floor((2 * servers) / 3) + 1;
  const others = replicasOf(servers - 1);
  const { proposal, prevote, precommit } = votesOn(`block ${height}`, round, { height });
  return [
    proposal(proposerOf(round)),
    ...others.slice(0, quorum).map(prevote),
    ...others.slice(0, quorum - 1).map(precommit),
  ];
}

/** The useless votes arrive amid the messages of height 1. */
function messagesOf(size: Size<typeof axes>): readonly Message[] {
  const useless = Array.from({ length: size.uselessVotes }, (_, i) =>
    votesOn(null, FIRST_USELESS_ROUND + i).prevote(`S${size.servers - 1}`),
  );
  const later = Array.from({ length: size.heightsBehind }, (_, i) => messagesAt(size, i + 2));
  const messages = [messagesAt(size, 1).toSpliced(2, 0, ...useless), ...later].flat();
  return size.order === 'oldest first' ? messages : messages.toReversed();
}

function nameOf(size: Size<typeof axes>): string {
  const { servers, heightsBehind, roundsBehind, uselessVotes, order } = size;
  const heights = heightsBehind === 0 ? 'height 1' : `heights 1 to ${heightsBehind + 1}`;
  return [
    `${validatorOf(size)} of ${servers} validators gets the messages for ${heights}, ${order}`,
    ...(roundsBehind > 0 ? [`the others are ${roundsBehind} rounds ahead`] : []),
    ...(uselessVotes > 0 ? [`S${servers - 1} also votes in ${uselessVotes} later rounds`] : []),
  ].join('; ');
}

export const sizes: SizeTable<typeof axes> = {
  axes,
  checkers: ['TM-NO-EQUIV', 'QUORUM'],
  // Fewer than four validators can't go on without one of them, and tolerate no faulty one.
  isPossible: (size) => size.servers >= 4 || size.heightsBehind + size.roundsBehind + size.uselessVotes === 0,
  scenarioAt(size) {
    const { servers, heightsBehind, roundsBehind } = size;
    const [node, lastHeight] = [validatorOf(size), heightsBehind + 1];
    return {
      name: nameOf(size),
      servers,
      f: servers - 1,
      start: startWith(servers, { lastHeight }),
      adversaries: Object.fromEntries(replicasOf(servers - 1).map((id) => [id, { do: 'puppet' }])),
      disk: { writeMsMin: 0, writeMsMax: 0 },
      manualTimers: Array.from({ length: lastHeight }, (_, i) => timersOf(roundsBehind + 2, i + 1)).flat(),
      script: deliver(node, ...messagesOf(size)),
      *reactions(run) {
        const countDecided = (): number => Object.keys(run.state(node)?.['decisions'] ?? {}).length;
        yield* requireProgress(run, {
          rule: tendermintRules.everyOrder,
          countMissing: () => lastHeight - countDecided(),
          stallMs: 60_000,
          describeStall: () => ({
            summary: `${node} does not decide height ${countDecided() + 1}`,
            expected: `${node} has a proposal and a quorum of prevotes for it, and its own precommit completes a quorum`,
            nodes: [node],
            wrong: wrong.missing('decide', { height: countDecided() + 1 }),
          }),
        });
      },
    };
  },
};
