// Tries every order of events in small clusters. No order may reuse a ballot, break or lose a promise, or choose two
// values (see `checkers`). Some order must let C1 learn each goal's value, so that code that does nothing fails too.
// A model with the network `immediate` doesn't reorder messages: each arrives at once or is lost.
// An exploration that reaches its limit on states or runs stops there, and passes without a check of its goals.

import { bothPropose, canLearn, explore, propose, test } from '#harness/suite';
import { checkers } from './scenarios.ts';

test('lets two proposers choose only one value, in any message order', async () => {
  // Two majorities may share a single acceptor.
  await explore({
    name: 'C1 and C2 propose to three acceptors; messages arrive at once or are lost',
    servers: 3,
    clients: 2,
    network: 'immediate',
    may: bothPropose('a', 'b'),
    goals: [canLearn('a')],
    checkers,
    statesMax: 200_000,
  });
  // A promise may arrive twice, or after the next attempt has begun.
  await explore({
    name: 'C1 proposes to two acceptors and may retry once; messages may be reordered, duplicated or lost',
    servers: 2,
    clients: 1,
    network: 'reordering',
    may: [
      { do: 'ask', nodes: ['C1'], message: propose('a'), times: 1 },
      { do: 'fire', nodes: ['C1'], timer: 'retry', when: [{ field: 'chosen', is: null }], times: 1 },
    ],
    goals: [canLearn('a')],
    checkers,
    statesMax: 60_000,
    runsMax: 5_000,
  });
  // The acceptor may get the rivals' prepares and accept requests in any order, and either value can win.
  await explore({
    name: 'C1 and C2 propose to one acceptor; messages may be reordered, duplicated or lost',
    servers: 1,
    clients: 2,
    network: 'reordering',
    may: [...bothPropose('a', 'b'), { do: 'fire', nodes: ['C1'], timer: 'retry', times: 1 }],
    goals: [canLearn('a'), canLearn('b')],
    checkers,
    statesMax: 60_000,
    runsMax: 5_000,
  });
});

test('remembers its promises and ballots after a crash at any point', async () => {
  // Both proposers need S2, which may crash between any two messages.
  await explore({
    name: 'S3 is down, and S2 may crash; C1 and C2 propose; messages arrive at once or are lost',
    servers: 3,
    clients: 2,
    setup: [{ do: 'crash', node: 'S3' }],
    network: 'immediate',
    may: [...bothPropose('a', 'b'), { do: 'crash', nodes: ['S2'], times: 1 }, { do: 'restart', nodes: ['S2'] }],
    goals: [canLearn('a')],
    checkers,
    statesMax: 200_000,
  });
  // A lower ballot may reach the acceptor after its restart.
  await explore({
    name: 'C1 and C2 propose to one acceptor, which may crash; messages may be reordered, duplicated or lost',
    servers: 1,
    clients: 2,
    network: 'reordering',
    may: [...bothPropose('a', 'b'), { do: 'crash', nodes: ['S1'], times: 1 }, { do: 'restart', nodes: ['S1'] }],
    goals: [canLearn('a')],
    checkers,
    statesMax: 200_000,
  });
  // A proposer that reused a ballot after its restart could propose two values under it.
  await explore({
    name: 'C1 proposes "a", may crash, and then proposes "b"; messages arrive at once or are lost',
    servers: 3,
    clients: 1,
    network: 'immediate',
    may: [
      { do: 'ask', nodes: ['C1'], message: propose('a'), times: 1 },
      { do: 'ask', nodes: ['C1'], message: propose('b'), when: [{ field: 'proposal', is: null }], times: 1 },
      { do: 'crash', nodes: ['C1'], times: 1 },
      { do: 'restart', nodes: ['C1'] },
    ],
    goals: [canLearn('a'), canLearn('b')],
    checkers,
    statesMax: 200_000,
  });
});
