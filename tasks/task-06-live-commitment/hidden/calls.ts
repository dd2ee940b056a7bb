import type { ApplyResult, ClientCommand, NodeId, Waiter } from '#tasks/task-06-live-commitment';

export const ok = (value: string | null = null): ApplyResult => ({ ok: true, value });

export const unknownOutcome = { ok: false, error: 'unknown' } as const;

/** Builds the record of a waiting client. The request number identifies the client. */
export const waiter = (index: number, term: number, request: number): Waiter => ({ index, term, request });

export const perPeer = (peers: readonly NodeId[], index: number): Record<string, number> =>
  Object.fromEntries(peers.map((peer) => [peer, index]));

/**
 * The lesson's deadline for a commit. It allows one heartbeat interval before the leader sends the entry, plus time for
 * a reply that is already in flight. A message takes at most 10 ms, and a write at most 2 ms.
 */
export const COMMIT_DEADLINE_MS = 120;

export const allFive = ['S1', 'S2', 'S3', 'S4', 'S5'] as const;

export type Command = ClientCommand['command'];

export const putCommand = (key: string): Command => ({ op: 'put', key, value: 1 });
