import { isRecord } from '../../harness/kernel/plain.ts';
import type { NodeId } from '../../harness/node/node.ts';
import type { Index } from '../raft/state.ts';
import type { LockCommand, LockEntry } from './messages.ts';

interface Lock {
  /** The last token granted, even if the lock is free. */
  readonly token: number;
  readonly lease?: { readonly client: NodeId; readonly since: Index };
}

/** The expected state after the entries applied so far, given the tokens that a solution chose. */
export interface LockModel {
  readonly locks: Readonly<Record<string, Lock>>;
  readonly lastRequests: Readonly<Record<NodeId, { readonly seq: number; readonly result: string }>>;
}

export const noLocks: LockModel = { locks: {}, lastRequests: {} };

export interface WrongResult {
  readonly kind: 'token' | 'retry' | 'outcome';
  readonly got: string;
  readonly expected: string;
}

/** Reduces a result to the part that the task specifies: `token 3`, `ok`, or the error. */
export function summarizeResult({ op }: LockCommand, result: unknown): string {
  if (!isRecord(result) || typeof result['ok'] !== 'boolean') return 'no result with a boolean `ok`';
  if (!result['ok']) return String(result['error']);
  return op === 'acquire' ? `token ${String(result['token'])}` : 'ok';
}

/** Checks the result of the next entry, and returns the model after it. */
export function checkLockResult(
  model: LockModel,
  entry: Omit<LockEntry, 'term'>,
  result: unknown,
): LockModel | WrongResult {
  const { command } = entry;
  const got = summarizeResult(command, result);
  const last = command.op === 'expire' ? undefined : model.lastRequests[command.client];
  if (command.op !== 'expire' && last && command.seq <= last.seq) {
    const expected = command.seq === last.seq ? last.result : 'stale';
    return got === expected ? model : { kind: 'retry', got, expected };
  }
  const lock = checkTransition(model.locks[command.lock] ?? { token: 0 }, entry, result);
  if ('kind' in lock) return lock;
  return {
    locks: { ...model.locks, [command.lock]: lock },
    lastRequests: {
      ...model.lastRequests,
      ...('seq' in command && { [command.client]: { seq: command.seq, result: got } }),
    },
  };
}

function checkTransition(lock: Lock, { index, command }: Omit<LockEntry, 'term'>, result: unknown): Lock | WrongResult {
  const got = summarizeResult(command, result);
  const expect = (expected: string, next = lock): Lock | WrongResult =>
    got === expected ? next : { kind: 'outcome', got, expected };
  const free = { token: lock.token };
  if (command.op === 'expire') return lock.lease?.since === command.since ? expect('ok', free) : expect('stale');
  const lease = { client: command.client, since: index };
  if (command.op !== 'acquire') {
    if (lock.lease?.client !== command.client || lock.token !== command.token) return expect('not-holder');
    return expect('ok', command.op === 'renew' ? { ...lock, lease } : free);
  }
  if (lock.lease) return expect('held');
  if (!isRecord(result) || result['ok'] !== true) return { kind: 'outcome', got, expected: 'a token' };
  const { token } = result as { readonly token: number };
  return Number.isSafeInteger(token) && token > lock.token
    ? { token, lease }
    : { kind: 'token', got, expected: `an integer token above ${lock.token}` };
}
