// The rows of step 3 in which the leader steps down in the middle of a call.

import { logOf, put, wrong, type Call, type Row } from '#harness/suite';
import type { AppendEntries } from '#tasks/task-06-live-commitment';
import type { Check } from './judges.ts';

const NEW_TERM = 3;

/** S1 leads term 2, and no follower has confirmed entry 2. */
export const leader: Pick<Row, 'servers' | 'state'> = {
  servers: ['S1', 'S2', 'S3'],
  state: {
    role: 'leader',
    currentTerm: 2,
    votedFor: 'S1',
    log: logOf(1, 2),
    commitIndex: 1,
    nextIndex: { S2: 2, S3: 2 },
    matchIndex: { S2: 0, S3: 0 },
  },
};

export const heartbeat: Call = { call: 'replicate', mayWait: true, atMs: 0 };

export const replyOfS2 = (term: number, success: boolean): Call => ({
  call: 'onReplicated',
  with: {
    from: 'S2',
    request: {
      type: 'AppendEntries',
      term: 2,
      leaderId: 'S1',
      prevLogIndex: 1,
      prevLogTerm: 1,
      entries: logOf(1, 2).slice(1),
      leaderCommit: 1,
    },
    reply: { term, success },
  },
  mayWait: true,
  atMs: 0,
});

/** Allows a late message of S1's own term, which is harmless. */
const sendsNothingInNewTerm: Check = (outcomes) => {
  for (const [i, { effects }] of outcomes.entries())
    for (const effect of effects)
      if (
        effect.kind === 'send' &&
        effect.message.type === 'AppendEntries' &&
        (effect.message as AppendEntries).term === NEW_TERM
      )
        return {
          kind: 'sent-as-follower',
          message: `it sent ${effect.to} an AppendEntries of term ${NEW_TERM}, although it is a follower`,
          wrong: { ...wrong.effect(effect), call: i + 1 },
        };
  return undefined;
};

const deposedByReply: Row = {
  name: `S1 leads term 2, and S2's reply has term ${NEW_TERM}`,
  ...leader,
  calls: [heartbeat, replyOfS2(NEW_TERM, false)],
  check: sendsNothingInNewTerm,
  because:
    'A reply with a higher term makes S1 a follower during takeReply. Only the leader of the new term may send entries in that term.',
};

/** `nextCall` is the function that the node calls once S1 is a follower. */
export function stepDownRows(nextCall: 'onSteppedDown' | 'onDurable'): readonly Row[] {
  const deposedAfter = (event: string, earlier: readonly Call[], call: Call): Row => ({
    name: `${event}; before any further write finishes, the new leader S3 commits entry 3`,
    ...leader,
    calls: [
      ...earlier,
      { ...call, mayWait: true, atMs: 0, defersWrites: true },
      {
        call: nextCall,
        mayWait: true,
        atMs: 0,
        sets: {
          role: 'follower',
          currentTerm: NEW_TERM,
          votedFor: null,
          leaderId: 'S3',
          log: logOf(1, 2, NEW_TERM),
          commitIndex: 3,
        },
      },
    ],
    leaves: { commitIndex: 3 },
    check: sendsNothingInNewTerm,
    because:
      'A server can stop being the leader during any await. From then on, it must not send entries or set commitIndex itself.',
  });
  return [
    deposedByReply,
    deposedAfter('S1 is due to send heartbeats', [], heartbeat),
    deposedAfter('S1 gets a command', [heartbeat], { call: 'propose', with: put('x') }),
    deposedAfter('S2 confirms entry 2', [heartbeat], replyOfS2(2, true)),
    deposedAfter("S1's own write completes a majority for entry 2", [heartbeat], {
      call: 'onDurable',
      sets: { nextIndex: { S2: 3, S3: 2 }, matchIndex: { S2: 2, S3: 0 } },
    }),
  ];
}
