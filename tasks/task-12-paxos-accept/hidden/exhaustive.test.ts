import { bothPropose, canLearn, explore, propose, test, type Explored } from '#harness/suite';
import type { Ballot, NodeId } from '#tasks/task-12-paxos-accept';

const checkers = ['PAXOS-DUR', 'PROMISE-MONO', 'ONE-VALUE', 'P2C', 'AGREE'] as const satisfies Explored['checkers'];

/** A ballot in the format of task 11's reference. */
const ballot = (round: number, id: NodeId): Ballot => ({ round, id });

test('chooses one value, regardless of message order', async () => {
  await explore({
    name: 'C1 and C2 propose to three acceptors; messages arrive at once or are lost',
    servers: 3,
    clients: 2,
    network: 'immediate',
    may: bothPropose(0, 'b'),
    goals: [canLearn(0)],
    checkers,
    statesMax: 200_000,
  });
  await explore({
    name: 'C1 and C2 propose to three acceptors, and S2 may crash; messages may be reordered, duplicated or lost',
    servers: 3,
    clients: 2,
    network: 'reordering',
    may: [...bothPropose(0, 'b'), { do: 'crash', nodes: ['S2'], times: 1 }, { do: 'restart', nodes: ['S2'] }],
    goals: [canLearn(0)],
    checkers,
    statesMax: 120_000,
    runsMax: 5_000,
  });
  await explore({
    name: 'S3 is down, and S2 may crash; C1 and C2 propose; messages arrive at once or are lost',
    servers: 3,
    clients: 2,
    setup: [{ do: 'crash', node: 'S3' }],
    network: 'immediate',
    may: [...bothPropose(0, 'b'), { do: 'crash', nodes: ['S2'], times: 1 }, { do: 'restart', nodes: ['S2'] }],
    goals: [canLearn(0)],
    checkers,
    statesMax: 200_000,
  });
  await explore({
    name: 'C1 proposes to two acceptors; messages may be reordered, duplicated or lost',
    servers: 2,
    clients: 1,
    network: 'reordering',
    may: [{ do: 'ask', nodes: ['C1'], message: propose(0), times: 1 }],
    goals: [canLearn(0)],
    checkers,
    statesMax: 200_000,
  });
  await explore({
    name: 'C1 proposes to three acceptors and may retry once; messages arrive at once or are lost',
    servers: 3,
    clients: 1,
    network: 'immediate',
    may: [
      { do: 'ask', nodes: ['C1'], message: propose(0), times: 1 },
      { do: 'fire', nodes: ['C1'], timer: 'retry', when: [{ field: 'chosen', is: null }], times: 1 },
    ],
    goals: [canLearn(0)],
    checkers,
    statesMax: 200_000,
  });
});

const [lower, higher] = [ballot(1, 'C2'), ballot(2, 'C2')];
const acceptedLower = { promised: lower, acceptedN: lower, acceptedV: 'a' };
const acceptedHigher = { promised: higher, acceptedN: higher, acceptedV: 'b' };

test('never lets a third ballot change the chosen value', async () => {
  await explore({
    name:
      '"b" is chosen under ballot 2, S1 has accepted "a" under ballot 1, and C1 proposes "c"; messages may be ' +
      'reordered, duplicated or lost',
    servers: 3,
    clients: 1,
    start: { S1: acceptedLower, S2: acceptedHigher, S3: acceptedHigher, C1: { lastBallot: higher } },
    network: 'reordering',
    may: [{ do: 'ask', nodes: ['C1'], message: propose('c'), times: 1 }],
    goals: [canLearn('b')],
    checkers,
    statesMax: 200_000,
  });
  await explore({
    name: '"b" is chosen under ballot 2, two of five have accepted "a" under ballot 1, and C1 proposes "c"; messages arrive at once or are lost',
    servers: 5,
    clients: 1,
    start: {
      S1: acceptedLower,
      S2: acceptedLower,
      S3: acceptedHigher,
      S4: acceptedHigher,
      S5: acceptedHigher,
      C1: { lastBallot: higher },
    },
    network: 'immediate',
    may: [{ do: 'ask', nodes: ['C1'], message: propose('c'), times: 1 }],
    goals: [canLearn('b')],
    checkers,
    statesMax: 200_000,
  });
  await explore({
    name:
      'S1 and S2 have promised ballot 1, whose accept request may reach S1 at any time; C1 proposes "b" and may ' +
      'retry once; messages arrive at once or are lost',
    servers: 3,
    clients: 1,
    start: { S1: { promised: lower }, S2: { promised: lower }, C1: { lastBallot: lower } },
    network: 'immediate',
    may: [
      { do: 'ask', nodes: ['C1'], message: propose('b'), times: 1 },
      { do: 'fire', nodes: ['C1'], timer: 'retry', when: [{ field: 'chosen', is: null }], times: 1 },
      {
        do: 'inject',
        from: 'C2',
        to: 'S1',
        message: { type: 'accept', n: lower, v: 'a' } as { type: 'accept' },
        times: 1,
      },
    ],
    goals: [canLearn('a'), canLearn('b')],
    checkers,
    statesMax: 200_000,
  });
});
