// Tries every order of events while a follower catches up from a snapshot, and crashes up to twice. Its disk must
// always cover the discarded entries (SNAPSHOT) and what it has acknowledged (DUR, MATCH-SOUND), and it must apply the
// same entries as the leader. Some order must reach each goal, so that code that installs nothing fails too.
// An exploration that reaches its limit on states or runs stops there, and passes without a check of its goals.

import { explore, logOf, put, raftRules, staleFields, test } from '#harness/suite';
import { MANY_COMMANDS } from './calls.ts';

test('installs a snapshot and later entries, regardless of message order', () =>
  explore({
    name: 'a snapshot and later entries are sent to S2; messages may be reordered, duplicated or lost',
    servers: 3,
    start: {
      S1: { currentTerm: 1, log: logOf(1) },
      S2: { currentTerm: 1, log: logOf(1) },
      S3: { currentTerm: 1, log: logOf(1) },
    },
    network: 'reordering',
    // S1 leads term 2, commits all entries with S3 and compacts its log. S3 then crashes. S2 has received nothing.
    setup: [
      { do: 'fire', node: 'S1', timer: 'election' },
      { do: 'deliver', among: ['S1', 'S3'] },
      ...Array.from({ length: MANY_COMMANDS }, (_, i) => ({
        do: 'ask' as const,
        node: 'S1',
        message: put(`k${i + 1}`),
      })),
      { do: 'fire', node: 'S1', timer: 'heartbeat' },
      { do: 'deliver', among: ['S1', 'S3'] },
      { do: 'crash', node: 'S3' },
    ],
    may: [
      { do: 'fire', nodes: ['S1'], timer: 'heartbeat' },
      { do: 'ask', nodes: ['S1'], message: put('x'), times: 1 },
      { do: 'ask', nodes: ['S1'], message: put('y'), times: 1 },
      { do: 'crash', nodes: ['S2'], times: 2 },
      { do: 'restart', nodes: ['S2'] },
    ],
    goals: [
      {
        node: 'S1',
        when: [{ field: 'commitIndex', is: MANY_COMMANDS + 4 }],
        otherwise:
          'S1 never commits the two new commands, for which S2 must confirm the snapshot and the entries after it',
        rule: raftRules.progress,
      },
      {
        node: 'S2',
        when: [{ field: 'lastApplied', is: MANY_COMMANDS + 4 }],
        otherwise: 'S2 never applies the last of the entries after the snapshot',
        rule: raftRules.progress,
      },
    ],
    checkers: ['MATCH-SOUND', 'DUR', 'COMMIT-MONO', 'SNAPSHOT', 'APPLY-ORDER', 'RESULT', 'REPLICAS', 'SMS'],
    stale: staleFields,
    statesMax: 50_000,
  }));
