// Tries every order in which a follower learns of three commits, finishes its commands, and crashes. In every order it
// must apply the entries once each and in log order (APPLY-ORDER), with the right results (RESULT). Some order must
// apply all three, so that code that applies nothing fails too.
// An exploration that reaches its limit on states or runs stops there, and passes without a check of its goals.

import { explore, raftRules, test } from '#harness/suite';
import { cas, logWith, set } from './calls.ts';
import { heartbeatWithCommit, type AllowedAction } from './models.ts';

test('applies three entries in log order under every event order', () =>
  explore({
    name: 'S2 learns of three commits, one at a time; its state machine is slow, and it may crash once',
    servers: 3,
    // Which cas succeeds depends on the order of the entries.
    start: { S2: { currentTerm: 1, log: logWith([set('k', 1), cas('k', 1, 2), cas('k', 1, 3)]) } },
    network: 'reordering',
    may: [
      ...[1, 2, 3].map((index): AllowedAction => ({
        do: 'inject',
        from: 'S1',
        to: 'S2',
        message: heartbeatWithCommit(index),
      })),
      // Each of these timers ends the state machine's work on one entry.
      ...['work 1', 'work 2', 'work 3'].map((timer): AllowedAction => ({ do: 'fire', nodes: ['S2'], timer })),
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
    checkers: ['REPLIES', 'APPLY-ORDER', 'RESULT', 'REPLICAS', 'SMS', 'ANSWER'],
    statesMax: 20_000,
  }));
