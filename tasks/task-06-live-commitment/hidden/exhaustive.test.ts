// Tries every order of events in a cluster of three, up to the limits in `sharedOptions`. No order may count a copy
// that a follower lacks (MATCH-SOUND), commit without a majority (MAJORITY), report a false success (ANSWER), or break
// Raft's other safety properties. Some order must reach each model's goal, so that code that does nothing fails too.
// An exploration that reaches its limit on states or runs stops there, and passes without a check of its goals.

import { explore, logOf, put, raftRules, test } from '#harness/suite';
import { appendFromTerm5, leadsTerm6, s1LeadsTerm4, s2VotesForS3 } from './models.ts';
import { s3CampaignsInTerm5, sharedOptions } from './models.ts';

const checkers = ['MATCH-SOUND', 'COMMIT-MONO', 'LAO', 'LM', 'MAJORITY', 'LC', 'SMS', 'ANSWER'] as const;

test('commits and replies correctly, regardless of message order', () =>
  explore({
    ...sharedOptions,
    name: 'three servers, S1 leads, two commands; messages may be reordered, duplicated or lost',
    start: Object.fromEntries(['S1', 'S2', 'S3'].map((id) => [id, { currentTerm: 1, log: logOf(1) }])),
    setup: [{ do: 'fire', node: 'S1', timer: 'election' }, { do: 'deliver' }],
    may: [
      { do: 'ask', nodes: ['S1'], message: put('x'), times: 1 },
      { do: 'ask', nodes: ['S1'], message: put('y'), times: 1 },
      { do: 'fire', nodes: ['S1'], timer: 'heartbeat', times: 1 },
    ],
    goals: [
      {
        node: 'S1',
        when: [{ field: 'commitIndex', is: 3 }],
        otherwise: 'S1 never reaches commitIndex 3',
        rule: raftRules.commitment,
      },
    ],
    checkers,
  }));

test('does not reuse old replies or waiting clients after it is re-elected', async () => {
  // S2 acknowledges entry 1 in term 4. The reply stays in flight while S1 is deposed in term 5 and wins term 6.
  await explore({
    ...sharedOptions,
    name: 'S1 leads term 4, steps down in term 5 and leads term 6; a reply from term 4 may arrive at any time',
    start: s3CampaignsInTerm5,
    setup: [
      ...s1LeadsTerm4,
      { do: 'deliver', among: ['S1', 'S2'], until: { node: 'S2', field: 'leaderId', is: 'S1' } },
      s2VotesForS3,
      { do: 'ask', node: 'S1', message: put('x') },
      { do: 'crash', node: 'S3' },
    ],
    may: [
      { do: 'inject', from: 'S3', to: 'S1', message: appendFromTerm5 },
      { do: 'fire', nodes: ['S1'], timer: 'election', when: [{ field: 'currentTerm', is: 5 }], times: 1 },
    ],
    goals: [{ node: 'S1', when: leadsTerm6, otherwise: 'S1 never leads term 6', rule: raftRules.progress }],
    checkers,
  });
  // Two clients' entries at indices 2 and 3 are overwritten, and a new command reuses index 2.
  await explore({
    ...sharedOptions,
    name: "two clients' entries on S1 are overwritten in term 5; S1 then leads term 6 and gets a new command",
    start: s3CampaignsInTerm5,
    setup: [
      ...s1LeadsTerm4,
      { do: 'ask', node: 'S1', message: put('x') },
      { do: 'ask', node: 'S1', message: put('y') },
      // The entries reach no other server.
      { do: 'deliver', among: ['S1'] },
      s2VotesForS3,
      { do: 'inject', from: 'S3', to: 'S1', message: appendFromTerm5 },
      { do: 'fire', node: 'S1', timer: 'election' },
      { do: 'deliver', among: ['S1', 'S2'], until: { node: 'S1', field: 'role', is: 'leader' } },
      { do: 'crash', node: 'S3' },
    ],
    may: [
      { do: 'ask', nodes: ['S1'], message: put('w'), when: leadsTerm6, times: 1 },
      { do: 'fire', nodes: ['S1'], timer: 'heartbeat', when: leadsTerm6, times: 1 },
    ],
    // The goal doesn't require a commit. RPCs from term 4 neither return nor time out here, and correct code may wait
    // for them.
    goals: [
      {
        node: 'S1',
        when: [...leadsTerm6, { field: 'log.length', is: 2 }],
        otherwise: "S1 never leads term 6 with two entries in its log: entry 1 and the client's command",
        rule: raftRules.progress,
      },
    ],
    checkers,
  });
});
