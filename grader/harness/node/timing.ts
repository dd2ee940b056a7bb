import type { Context } from './node.ts';

/** Leader election timing in virtual milliseconds. As in Raft: broadcast time << heartbeat < election timeout. */
export const electionTiming = { heartbeatMs: 50, electionTimeoutMsMin: 150, electionTimeoutMsMax: 300 } as const;

/** Restarts the election timer with a random timeout between the minimum and the maximum. Raft §5.2. */
export function resetElectionTimer(ctx: Context): void {
  const { electionTimeoutMsMin, electionTimeoutMsMax } = electionTiming;
  const rangeMs = electionTimeoutMsMax - electionTimeoutMsMin;
  ctx.setTimer('election', electionTimeoutMsMin + Math.floor(ctx.random() * (rangeMs + 1)));
}
