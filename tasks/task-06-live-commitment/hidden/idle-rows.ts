// The rows of step 3 in which no client waits for an entry, and no command follows it. Task 8's no-op is such an entry.

import type { Call, Row } from '#harness/suite';
import { heartbeat, leader, replyOfS2 } from './step-down-rows.ts';

/** The lesson's deadline for a commit. */
const thenMs = 120;

const ownWrite: Call = { call: 'onDurable', mayWait: true, atMs: 0 };

const outcome = {
  leaves: { commitIndex: 2, lastApplied: 2 },
  because:
    'The event that completes a majority both commits the entry and starts applying it. That holds even if no client waits for the entry, and no command follows.',
};

export const idleRows: readonly Row[] = [
  {
    name: 'no client waits for entry 2, and S2 confirms it',
    ...leader,
    calls: [heartbeat, ownWrite, { ...replyOfS2(2, true), thenMs }],
    ...outcome,
  },
  {
    name: 'no client waits for entry 2, and a single server finishes writing it',
    servers: ['S1'],
    state: { ...leader.state, nextIndex: {}, matchIndex: {} },
    calls: [heartbeat, { ...ownWrite, thenMs }],
    ...outcome,
  },
];
