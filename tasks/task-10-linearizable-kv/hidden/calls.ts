import { logOf } from '#harness/suite';
import type { Command, KvOperation, KvRequest, NodeId } from '#tasks/task-10-linearizable-kv';
import type { Plain, ProposalOutcome, RaftState } from '#tasks/task-10-linearizable-kv';

export const fromClient = (clientId: string, seq: number, operation: KvOperation): KvRequest => ({
  ...operation,
  clientId,
  seq,
});
export const readOp = (key: string): KvOperation => ({ type: 'read', key });
export const writeOp = (key: string, value: Plain): KvOperation => ({ type: 'write', key, value });
export const casOp = (key: string, from: Plain, to: Plain): KvOperation => ({ type: 'cas', key, from, to });

/** The operations of a steady workload: 40% reads, 30% writes and 30% cas, on two keys and five values. */
export const mixedOperation = (count: number): KvOperation => {
  const key = count % 3 === 0 ? 'y' : 'x';
  const value = count % 5;
  switch ((count * 7) % 10) {
    case 0:
    case 1:
    case 2:
    case 3:
      return readOp(key);
    case 4:
    case 5:
    case 6:
      return writeOp(key, value);
    default:
      return casOp(key, (count + 2) % 5, value);
  }
};

export const serverIds: readonly NodeId[] = ['S1', 'S2', 'S3'];

/** A leader of term 2 that has committed an entry of its own term. */
export const leaderState: Partial<RaftState> = {
  currentTerm: 2,
  role: 'leader',
  leaderId: 'S1',
  log: logOf(1, 2),
  commitIndex: 2,
  nextIndex: { S2: 3, S3: 3 },
  matchIndex: { S2: 2, S3: 2 },
};

export const followerState: Partial<RaftState> = {
  currentTerm: 2,
  role: 'follower',
  leaderId: 'S2',
  log: logOf(1, 2),
  commitIndex: 2,
};

/** The value of the key k1 in `leaderState`. */
export const storedValue = (logOf(1)[0]?.command as Extract<Command, { op: 'put' }>).value;

export const ok = (value: Plain = null): ProposalOutcome => ({ ok: true, value });
export const failed = (error: string): ProposalOutcome => ({ ok: false, error });
export const notLeader = (leaderId: string | null): ProposalOutcome => ({ ok: false, error: 'not-leader', leaderId });
export const unknownOutcome: ProposalOutcome = { ok: false, error: 'unknown' };
