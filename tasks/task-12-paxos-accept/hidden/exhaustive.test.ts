// Tries every order of events in small clusters. No order may lose a vote, break a promise, or choose two values (see
// `checkers`). Some order must let C1 learn each goal's value, so that code that does nothing fails too.
// A model with the network `immediate` doesn't reorder messages: each arrives at once or is lost.
// An exploration that reaches its limit on states or runs stops there, and passes without a check of its goals.

import { bothPropose, canLearn, explore, propose, test } from '#harness/suite';
import { ballot, votedFor } from './calls.ts';
import { checkers } from './scenarios.ts';

test('chooses one value, regardless of message order', async () => {
  // Two majorities may share a single acceptor. C1 proposes 0, which must not pass for a missing value.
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
  // A request may reach an acceptor late, twice, or after its restart.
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
  // Both proposers need S2, which may crash between any two messages.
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
  // Both votes are needed, so one that arrives twice must not count twice.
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
  // The votes for one value may be spread over two ballots, and don't add up.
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

test('never lets a third ballot change the chosen value', async () => {
  const [lower, higher] = [ballot(1, 'C2'), ballot(2, 'C2')];
  const [acceptedLower, acceptedHigher] = [votedFor(lower, 'a'), votedFor(higher, 'b')];
  // C1 may hear of both values, in either order.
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
  // Two of C1's three promises may report the older value.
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
  // The accept request of ballot 1 may arrive before or after those of C1, so either value can be chosen.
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
