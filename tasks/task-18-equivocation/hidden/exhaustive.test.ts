// Tries every order of events while a Byzantine primary proposes two requests for sequence number 1. Correct replicas
// must report only valid evidence (ACCURACY), never contradict themselves (NO-EQUIV), and agree on what they prepare
// (PREP-AGREE) and execute (BFT-AGREE). Some order must reach each goal, so that code that never certifies or never
// accuses fails too.
// An exploration that reaches its limit on states or runs stops there, and passes without a check of its goals.

import { explore, forgeriesOf, say, test } from '#harness/suite';
import { a, b } from './calls.ts';
import { canExecute, canGetEvidence } from './models.ts';

test('tolerates and detects an equivocating primary, regardless of message order', () =>
  explore({
    name: 'the primary commits to one of two requests, and proposes either to S2 and S3; S4 is silent; messages may be reordered, duplicated or lost',
    servers: 4,
    clients: 2,
    adversaries: { S1: { do: 'puppet' } },
    network: 'reordering',
    setup: [{ do: 'crash', node: 'S4' }, ...say('S1', ['S2', 'S3'], a.commit('S1')), { do: 'deliver' }],
    may: [],
    anyTimerBut: [],
    // The primary may propose either request to S2 or S3 at any time.
    lies: forgeriesOf('S1', [a, b], { to: ['S2', 'S3'], kinds: ['pre-prepare'] }),
    goals: [canExecute('S2'), canExecute('S3'), canGetEvidence('S2'), canGetEvidence('S3')],
    checkers: ['NO-EQUIV', 'ACCURACY', 'PREP-AGREE', 'BFT-AGREE'],
    statesMax: 200_000,
    // Limits the search to about a second for solutions that store and forward more.
    runsMax: 5000,
  }));
