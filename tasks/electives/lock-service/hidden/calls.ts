import { canonicalText, formatLockCommand, type Call } from '#harness/suite';
import type { LockCommand, LockEntry, LockState, NodeId } from '#tasks/electives/lock-service';
import type { Plain, StorageRead, StorageWrite } from '#tasks/electives/lock-service';

/**
 * Builds the calls that apply a log on one replica. Entries are numbered from 1. The solution chooses the tokens, so
 * the methods identify a token by the number of the entry that granted it.
 */
export class LogHistory {
  readonly commands: LockCommand[] = [];
  readonly calls: Call[] = [];
  readonly shown: string[] = [];
  readonly #seqs = new Map<NodeId, number>();
  readonly #indexOffset: number;
  #nowMs = 500_000;
  #term = 1;
  #pendingStateChange: Partial<LockState> | undefined;

  constructor(indexOffset = 0) {
    this.#indexOffset = indexOffset;
  }

  acquire(client: NodeId, lock = 'a', ttlMs = 400): this {
    return this.#apply({ op: 'acquire', lock, ttlMs, ...this.#request(client) });
  }

  renew(client: NodeId, grantEntry: number, lock = 'a', ttlMs = 400): this {
    return this.#apply({ op: 'renew', lock, token: this.#indexOffset + grantEntry, ttlMs, ...this.#request(client) });
  }

  release(client: NodeId, grantEntry: number, lock = 'a'): this {
    return this.#apply({ op: 'release', lock, token: this.#indexOffset + grantEntry, ...this.#request(client) });
  }

  expire(since: number, lock = 'a'): this {
    return this.#apply({ op: 'expire', lock, since: this.#indexOffset + since });
  }

  /** Appends another copy of an entry's command. */
  retry(entry: number): this {
    return this.#apply(this.commands[entry - 1] as LockCommand);
  }

  wait(ms: number): this {
    this.#nowMs += ms;
    this.shown.push(`${ms} ms pass`);
    return this;
  }

  /** Continues on a new leader that got the state as a snapshot, and whose clock differs by `offsetMs`. */
  failOver(offsetMs = 0): this {
    this.#nowMs += offsetMs;
    this.#term++;
    this.#pendingStateChange = { own: {} };
    this.shown.push(
      `another server takes over from a snapshot${offsetMs === 0 ? '' : `; its clock is ${Math.abs(offsetMs)} ms ${offsetMs > 0 ? 'ahead' : 'behind'}`}`,
    );
    return this;
  }

  /** Calls findExpired. */
  poll(): this {
    const pollNumber = this.calls.filter(({ call }) => call === 'findExpired').length + 1;
    return this.#call({ call: 'findExpired' }, `findExpired #${pollNumber}`);
  }

  #request(client: NodeId): { client: NodeId; seq: number } {
    // Sequence numbers grow by 3, so they have gaps and soon reach two digits.
    const seq = (this.#seqs.get(client) ?? -2) + 3;
    this.#seqs.set(client, seq);
    return { client, seq };
  }

  #apply(command: LockCommand): this {
    const entry: LockEntry = { index: this.#indexOffset + this.commands.push(command), term: this.#term, command };
    return this.#call(
      { call: 'applyEntry', with: entry },
      `entry ${entry.index}: ${formatLockCommand(command, (grantEntry) => `the token from entry ${grantEntry}`)}`,
    );
  }

  #call(call: Call, text: string): this {
    this.calls.push({
      ...call,
      atMs: this.#nowMs,
      ...(this.#pendingStateChange && { sets: this.#pendingStateChange, isOtherServer: true }),
    });
    this.#pendingStateChange = undefined;
    this.shown.push(text);
    return this;
  }
}

/** Returns a history in which C1 has acquired the lock `a` in entry 1. */
export const heldByC1 = (): LogHistory => new LogHistory().acquire('C1');

export type StorageRequest = StorageRead | StorageWrite;
export type StorageEvent = StorageRequest | 'restart';

export const readWith = (token: number, lock = 'a'): StorageRequest => ({ type: 'StorageRead', lock, token });

export const writeWith = (token: number, value: Plain, lock = 'a'): StorageRequest => ({
  type: 'StorageWrite',
  lock,
  token,
  value,
});

export function describeEvent(event: StorageEvent): string {
  if (event === 'restart') return 'the storage server restarts from its disk';
  return `${'value' in event ? `write ${event.lock} = ${canonicalText(event.value)}` : `read ${event.lock}`} with token ${event.token}`;
}

export const callOf = (event: StorageEvent): Call =>
  event === 'restart' ? { call: 'parts.restart' } : { call: 'value' in event ? 'onWrite' : 'onRead', with: event };
