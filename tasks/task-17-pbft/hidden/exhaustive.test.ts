// Tries every order of events while a Byzantine primary sends messages about two requests for sequence number 1. No
// correct replica may contradict itself (NO-EQUIV), and no two may prepare (PREP-AGREE) or execute (BFT-AGREE)
// different requests. Some order must reach each goal, so that code that never executes fails too.
// A model with the network `immediate` doesn't reorder messages: each arrives at once or is lost.
// An exploration that reaches its limit on states or runs stops there, and passes without a check of its goals.

import { explore, forgeriesOf, say, test } from '#harness/suite';
import { a, b } from './calls.ts';
import { byzantinePrimary, canExecute } from './models.ts';

test('tolerates a Byzantine primary, regardless of message order', async () => {
  // S2 and S3 need the primary for every quorum. It may send them pre-prepares and votes for either request.
  await explore({
    ...byzantinePrimary,
    name: 'the primary sends arbitrary messages to S2 and S3, also under the name of S4, which is silent; messages may be reordered, duplicated or lost',
    network: 'reordering',
    setup: [{ do: 'crash', node: 'S4' }],
    lies: forgeriesOf('S1', [a, b], { to: ['S2', 'S3'], names: ['S4'] }),
    goals: [canExecute('S2'), canExecute('S3')],
  });
  // All three backups take part, and S3 may get both pre-prepares, in either order.
  await explore({
    ...byzantinePrimary,
    name: 'the primary votes for two requests, and proposes one to S2 and S3 and the other to S3 and S4; messages arrive at once or are lost',
    network: 'immediate',
    setup: forgeriesOf('S1', [a, b], { kinds: ['prepare', 'commit'] }).flatMap(({ from, message }) =>
      say(from, ['S2', 'S3', 'S4'], message),
    ),
    lies: [
      ...forgeriesOf('S1', [a], { to: ['S2', 'S3'], kinds: ['pre-prepare'] }),
      ...forgeriesOf('S1', [b], { to: ['S3', 'S4'], kinds: ['pre-prepare'] }),
    ],
    // Only S3 must be able to execute, because it can accept either request. S2 or S4 may be stuck: a solution that
    // stores one vote per replica can execute only one of the two requests.
    goals: [canExecute('S3')],
  });
});
