// Tries every order of events in a cluster of three with a slow state machine, up to each model's `statesMax` and
// `runsMax`. Entries must be applied once and in order (APPLY-ORDER), retries must get their original results (RESULT),
// the servers must agree (REPLICAS, SMS), and a successful reply must be true (ANSWER). Some order must reach each
// model's goal, so that code that never applies fails too.
// A model with the network `immediate` doesn't reorder messages: each arrives at once or is lost.
// An exploration that reaches its limit on states or runs stops there, and passes without a check of its goals.

import { explore, logOf, raftRules, staleFields, test } from '#harness/suite';
import { anyTimerBut, appendFromTerm5, casOnEntry1, firstPutOf, heartbeatWithCommit, leadsTerm6 } from './models.ts';
import { logWithRetry, machineTimers, requestVoteInTerm3, s3CampaignsInTerm5 } from './models.ts';
import type { AllowedAction } from './models.ts';

const checkers = ['APPLY-ORDER', 'RESULT', 'REPLICAS', 'SMS', 'ANSWER'] as const;

test('applies a log with a retry under every event order', () =>
  explore({
    name: 'S2 learns of commitIndex 1 and commitIndex 3; its state machine is slow, and it may crash once',
    servers: 3,
    start: { S2: { currentTerm: 1, log: logWithRetry } },
    network: 'reordering',
    anyTimerBut,
    may: [
      ...[1, 3].map((index): AllowedAction => ({
        do: 'inject',
        from: 'S1',
        to: 'S2',
        message: heartbeatWithCommit(index),
      })),
      ...machineTimers('S2'),
      { do: 'crash', nodes: ['S2'], times: 1 },
      { do: 'restart', nodes: ['S2'] },
    ],
    goals: [
      {
        node: 'S2',
        when: [{ field: 'lastApplied', is: 3 }],
        otherwise: 'S2 never reaches lastApplied 3',
        rule: raftRules.applying,
      },
    ],
    checkers,
    statesMax: 20_000,
    runsMax: 4000,
  }));

test('replies correctly when step-downs and retries happen in any order', async () => {
  // Two clients' entries at indices 2 and 3 are overwritten, and the second client's retry reuses index 2.
  await explore({
    name: 'S1 steps down from term 4 while c1 and c2 are waiting; it wins term 6, and c2 retries',
    servers: 3,
    start: s3CampaignsInTerm5,
    network: 'immediate',
    stale: staleFields,
    anyTimerBut,
    setup: [
      { do: 'fire', node: 'S1', timer: 'election' },
      { do: 'deliver', among: ['S1', 'S2'], until: { node: 'S1', field: 'role', is: 'leader' } },
      { do: 'ask', node: 'S1', message: firstPutOf('c1', 'x') },
      { do: 'ask', node: 'S1', message: firstPutOf('c2', 'y') },
      // The entries reach no other server.
      { do: 'deliver', among: ['S1'] },
      {
        do: 'inject',
        from: 'S3',
        to: 'S2',
        message: { type: 'RequestVote', term: 5, candidateId: 'S3', lastLogIndex: 1, lastLogTerm: 3 } as never,
      },
      { do: 'inject', from: 'S3', to: 'S1', message: appendFromTerm5 },
      { do: 'fire', node: 'S1', timer: 'election' },
      { do: 'deliver', among: ['S1', 'S2'], until: { node: 'S1', field: 'role', is: 'leader' } },
      { do: 'crash', node: 'S3' },
    ],
    may: [
      { do: 'ask', nodes: ['S1'], message: firstPutOf('c2', 'y'), when: leadsTerm6, times: 1 },
      { do: 'fire', nodes: ['S1'], timer: 'heartbeat', when: leadsTerm6, times: 2 },
      ...machineTimers('S1'),
    ],
    goals: [
      {
        node: 'S1',
        when: [...leadsTerm6, { field: 'lastApplied', is: 2 }],
        otherwise: 'S1 never reaches lastApplied 2 as the leader of term 6',
        rule: raftRules.applying,
      },
    ],
    checkers,
    statesMax: 30_000,
    runsMax: 4000,
  });
  // The step-down, the re-election and the retry may each come while the state machine executes the request.
  await explore({
    name: 'S1 leads term 2, steps down in term 3 and may lead term 4; c1 retries; the state machine is slow',
    servers: 3,
    start: Object.fromEntries(['S1', 'S2', 'S3'].map((id) => [id, { currentTerm: 1, log: logOf(1) }])),
    network: 'immediate',
    stale: staleFields,
    anyTimerBut,
    setup: [
      { do: 'fire', node: 'S1', timer: 'election' },
      { do: 'deliver', among: ['S1', 'S2'] },
      { do: 'ask', node: 'S1', message: { command: casOnEntry1 } },
      { do: 'deliver', among: ['S1', 'S2'] },
      { do: 'crash', node: 'S3' },
    ],
    may: [
      {
        do: 'ask',
        nodes: ['S1'],
        message: { command: casOnEntry1 },
        when: [{ field: 'role', is: 'leader' }],
        times: 1,
      },
      { do: 'inject', from: 'S3', to: 'S1', message: requestVoteInTerm3, times: 1 },
      { do: 'fire', nodes: ['S1'], timer: 'election', when: [{ field: 'currentTerm', is: 3 }], times: 1 },
      ...machineTimers('S1'),
    ],
    goals: [
      {
        node: 'S1',
        when: [
          { field: 'lastApplied', atLeast: 2 },
          { field: 'currentTerm', is: 2 },
        ],
        otherwise: 'S1 never reaches lastApplied 2 in term 2',
        rule: raftRules.applying,
      },
    ],
    checkers,
    statesMax: 30_000,
    runsMax: 4000,
  });
});
