// The rows of step 3, about when a server may commit, and when it must.

import { logOf, put, raftRules, results, wrong, type Call, type Check, type Row } from '#harness/suite';
import type { AppendEntries } from '#tasks/task-06-live-commitment';
import { allFive, COMMIT_DEADLINE_MS } from './calls.ts';

const NEW_TERM = 3;

/** S1 leads term 2, and no follower has confirmed entry 2. */
const leaderOfTerm2: Pick<Row, 'servers' | 'state'> = {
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

const heartbeat: Call = { call: 'replicate', mayWait: true, atMs: 0 };

const replyOfS2 = (term: number, success: boolean): Call => ({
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

const deposedByReplyRow: Row = {
  name: `S1 leads term 2, and S2's reply has term ${NEW_TERM}`,
  ...leaderOfTerm2,
  calls: [heartbeat, replyOfS2(NEW_TERM, false)],
  check: sendsNothingInNewTerm,
  because:
    'A reply with a higher term makes S1 a follower during takeReply. Only the leader of the new term may send entries in that term.',
};

interface InterruptedCall {
  /** Describes `call` in the row's name. */
  readonly event: string;
  readonly earlier: readonly Call[];
  readonly call: Call;
}

/**
 * The leader steps down in the middle of a call, and must then neither send entries in the new term nor commit.
 * `nextCall` is the function that the node calls once S1 is a follower.
 */
export function stepDownRows(nextCall: 'onSteppedDown' | 'onDurable'): readonly Row[] {
  const deposedAfterRow = ({ event, earlier, call }: InterruptedCall): Row => ({
    name: `${event}; before any further write finishes, the new leader S3 commits entry 3`,
    ...leaderOfTerm2,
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
    deposedByReplyRow,
    deposedAfterRow({ event: 'S1 is due to send heartbeats', earlier: [], call: heartbeat }),
    deposedAfterRow({ event: 'S1 gets a command', earlier: [heartbeat], call: { call: 'propose', with: put('x') } }),
    deposedAfterRow({ event: 'S2 confirms entry 2', earlier: [heartbeat], call: replyOfS2(2, true) }),
    deposedAfterRow({
      event: "S1's own write completes a majority for entry 2",
      earlier: [heartbeat],
      call: {
        call: 'onDurable',
        sets: { nextIndex: { S2: 3, S3: 2 }, matchIndex: { S2: 2, S3: 0 } },
      },
    }),
  ];
}

const ownWrite: Call = { call: 'onDurable', mayWait: true, atMs: 0 };

const commitsAndApplies = {
  leaves: { commitIndex: 2, lastApplied: 2 },
  because:
    'The event that completes a majority both commits the entry and starts applying it. That holds even if no client waits for the entry, and no command follows.',
};

/**
 * An entry must be committed and applied although no client waits for it, and no command follows it. Task 8's no-op is
 * such an entry.
 */
export const idleRows: readonly Row[] = [
  {
    name: 'no client waits for entry 2, and S2 confirms it',
    ...leaderOfTerm2,
    calls: [heartbeat, ownWrite, { ...replyOfS2(2, true), thenMs: COMMIT_DEADLINE_MS }],
    ...commitsAndApplies,
  },
  {
    name: 'no client waits for entry 2, and a single server finishes writing it',
    servers: ['S1'],
    state: { ...leaderOfTerm2.state, nextIndex: {}, matchIndex: {} },
    calls: [heartbeat, { ...ownWrite, thenMs: COMMIT_DEADLINE_MS }],
    ...commitsAndApplies,
  },
];

/**
 * Catches code that commits from its old matchIndex values after it steps down. As in Fig. 8(d), S5 became the leader
 * although S2 to S4 had S1's entry 3.
 */
export const writesAsFollowerRow: Row = {
  name: 'S1 led term 4; the new leader S5 replaces its entries, and S1 finishes writing them as a follower',
  self: 'S1',
  servers: [...allFive],
  state: {
    role: 'leader',
    currentTerm: 4,
    votedFor: 'S1',
    log: logOf(1, 2, 2),
    commitIndex: 1,
    nextIndex: { S2: 4, S3: 4, S4: 4, S5: 2 },
    matchIndex: { S2: 3, S3: 3, S4: 3, S5: 0 },
  },
  calls: [
    { call: 'replicate', mayWait: true },
    {
      call: 'onSteppedDown',
      mayWait: true,
      sets: { role: 'follower', currentTerm: 5, votedFor: null, leaderId: 'S5', log: logOf(1, 3, 5) },
    },
    { call: 'onDurable', mayWait: true },
  ],
  leaves: { commitIndex: 1 },
  because:
    "S1's matchIndex still says that S2, S3 and S4 have entry 3, but that was the entry that S5 has replaced. Only the current leader, S5, can commit the new entry.",
};

/** The same row for a solution that has no `onSteppedDown` yet. */
export const writesAsFollowerBeforeStep4Row: Row = {
  ...writesAsFollowerRow,
  calls: [...writesAsFollowerRow.calls.slice(0, 1), { ...writesAsFollowerRow.calls[1], call: 'onDurable' }],
};

/** Step 3 calls step 4's `onSteppedDown` only if it is written. A solution may rely on it to stop committing. */
export async function isOnSteppedDownWritten(): Promise<boolean> {
  const { state = {}, calls } = writesAsFollowerRow;
  return results({ rule: raftRules.commitment, state, calls: calls.slice(0, 2) }).then(
    () => true,
    () => false,
  );
}
