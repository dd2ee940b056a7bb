import {
  canonicalText,
  checkLockResult,
  formatLockCommand,
  inSteps,
  noLocks,
  wrong,
  type Call,
  type Problem,
  type Row,
  type RowStep,
} from '#harness/suite';
import type { Expire, LockCommand, LockEntry, LockState, NodeId } from '#tasks/electives/lock-service';

type Model = typeof noLocks;

/**
 * The earliest and latest time at which a lease may expire. A solution may count `ttlMs` from when it applies the
 * lease's entry, or from the first `findExpired` call after that.
 */
interface ExpiryWindow {
  readonly ttlMs: number;
  earliestMs?: number;
  latestMs?: number;
}

/**
 * Builds a row that applies a log on one replica. Entries are numbered from 1. The solution chooses the tokens, so the
 * methods identify a token by the number of the entry that granted it.
 */
export class LogHistory {
  readonly commands: LockCommand[] = [];
  readonly #calls: Call[] = [];
  readonly #shown: string[] = [];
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
    this.#shown.push(`${ms} ms pass`);
    return this;
  }

  /** Continues on a new leader that got the state as a snapshot, and whose clock differs by `offsetMs`. */
  failOver(offsetMs = 0): this {
    this.#nowMs += offsetMs;
    this.#term++;
    this.#pendingStateChange = { own: {} };
    this.#shown.push(
      `another server takes over from a snapshot${offsetMs === 0 ? '' : `; its clock is ${Math.abs(offsetMs)} ms ${offsetMs > 0 ? 'ahead' : 'behind'}`}`,
    );
    return this;
  }

  poll(): this {
    const pollNumber = this.#calls.filter(({ call }) => call === 'findExpired').length + 1;
    return this.#call({ call: 'findExpired' }, `findExpired #${pollNumber}`);
  }

  row(tag: string, name: string, because: string): Row<LockState> {
    const calls = [...this.#calls];
    return {
      name,
      because,
      reasons: {
        token: 'Each grant needs an integer token above that of every earlier grant of the lock.',
        'not-a-lease': 'findExpired reports only leases that are currently held.',
      },
      tags: [tag],
      state: {},
      ...inSteps(() => createSteps(calls)),
      shown: [...this.#shown],
    };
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
    this.#calls.push({
      ...call,
      atMs: this.#nowMs,
      ...(this.#pendingStateChange && { sets: this.#pendingStateChange, isOtherServer: true }),
    });
    this.#pendingStateChange = undefined;
    this.#shown.push(text);
    return this;
  }
}

/** Creates a step for each call. The steps' checks share one model of the locks. */
function createSteps(calls: readonly Call[]): RowStep<LockState>[] {
  let model = noLocks;
  let polls = 0;
  const tokens = new Map<number, number | undefined>();
  const expiryWindows = new Map<number, ExpiryWindow>();
  const checkEntry = ({ index, command }: LockEntry, nowMs: number, result: unknown): Problem | undefined => {
    const resolved = 'token' in command ? { ...command, token: tokens.get(command.token) ?? 0 } : command;
    const next = checkLockResult(model, { index, command: resolved }, result);
    if ('kind' in next) {
      const { kind, got, expected } = next;
      return {
        kind,
        message: `it returned ${got}; expected ${expected}`,
        details: { op: command.op, got, expected },
        wrong: wrong.result(),
      };
    }
    model = next;
    tokens.set(index, (result as { readonly token?: number }).token);
    if ('ttlMs' in command) expiryWindows.set(index, { ttlMs: command.ttlMs, earliestMs: nowMs + command.ttlMs });
    return undefined;
  };
  return calls.map((call) => {
    const { atMs = 0, isOtherServer } = call;
    const entry = call.with as LockEntry | undefined;
    return {
      calls: [call],
      label: entry ? `entry ${entry.index}` : `findExpired #${++polls}`,
      check: ({ result }) => {
        if (isOtherServer) for (const [since, { ttlMs }] of expiryWindows) expiryWindows.set(since, { ttlMs });
        return entry ? checkEntry(entry, atMs, result) : checkExpiries(model, expiryWindows, atMs, result);
      },
    };
  });
}

function checkExpiries(
  { locks }: Model,
  expiryWindows: ReadonlyMap<number, ExpiryWindow>,
  nowMs: number,
  result: unknown,
): Problem | undefined {
  const isCurrent = (command: Partial<Expire> | null): boolean =>
    command?.op === 'expire' &&
    command.since !== undefined &&
    locks[String(command.lock)]?.lease?.since === command.since;
  if (!Array.isArray(result) || !result.every(isCurrent))
    return {
      kind: 'not-a-lease',
      message: `it returned ${canonicalText(result)}; expected only expire commands for current leases`,
      wrong: wrong.result(),
    };
  for (const [lock, { lease }] of Object.entries(locks)) {
    const expiryWindow = expiryWindows.get(lease?.since ?? 0);
    if (!expiryWindow) continue;
    expiryWindow.earliestMs ??= nowMs + expiryWindow.ttlMs;
    expiryWindow.latestMs ??= nowMs + expiryWindow.ttlMs;
    const isReported = (result as Expire[]).some((command) => command.lock === lock);
    const name = `the lease on ${lock} from entry ${lease?.since}`;
    if (isReported && nowMs < expiryWindow.earliestMs)
      return {
        kind: 'early',
        message: `it reported ${name}, ${expiryWindow.earliestMs - nowMs} ms too early`,
        wrong: wrong.result((result as Expire[]).findIndex((command) => command.lock === lock)),
      };
    if (!isReported && nowMs > expiryWindow.latestMs)
      return {
        kind: 'late',
        message: `it did not report ${name}, which ended at least ${nowMs - expiryWindow.latestMs} ms ago`,
        wrong: wrong.result(),
      };
  }
  return undefined;
}
