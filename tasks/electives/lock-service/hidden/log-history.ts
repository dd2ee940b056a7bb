import {
  canonicalText,
  checkLockResult,
  formatLockCommand,
  inSteps,
  noLocks,
  type Call,
  type Problem,
  type Row,
  type RowStep,
} from '#harness/suite';
import type { Expire, LockCommand, LockEntry, LockState, NodeId } from '#tasks/electives/lock-service';

type Model = typeof noLocks;

/** The bounds of a lease's end, counted from applying its entry and from the first `findExpired` that sees it. */
interface Timing {
  readonly ttlMs: number;
  earliestMs?: number;
  latestMs?: number;
}

/** Builds a row that applies a log on one replica. Entries are numbered from 1, and a token is named by its grant's entry. */
export class LogHistory {
  readonly commands: LockCommand[] = [];
  readonly #calls: Call[] = [];
  readonly #shown: string[] = [];
  readonly #seqs = new Map<NodeId, number>();
  readonly #indexOffset: number;
  #nowMs = 500_000;
  #term = 1;
  #sets: Partial<LockState> | undefined;

  constructor(indexOffset = 0) {
    this.#indexOffset = indexOffset;
  }

  acquire(client: NodeId, lock = 'a', ttlMs = 400): this {
    return this.#apply({ op: 'acquire', lock, ttlMs, ...this.#request(client) });
  }

  renew(client: NodeId, grant: number, lock = 'a', ttlMs = 400): this {
    return this.#apply({ op: 'renew', lock, token: this.#indexOffset + grant, ttlMs, ...this.#request(client) });
  }

  release(client: NodeId, grant: number, lock = 'a'): this {
    return this.#apply({ op: 'release', lock, token: this.#indexOffset + grant, ...this.#request(client) });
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
    this.#sets = { own: {} };
    this.#shown.push(
      `another server takes over from a snapshot${offsetMs === 0 ? '' : `; its clock is ${Math.abs(offsetMs)} ms ${offsetMs > 0 ? 'ahead' : 'behind'}`}`,
    );
    return this;
  }

  poll(): this {
    const number = this.#calls.filter(({ call }) => call === 'findExpired').length + 1;
    return this.#call({ call: 'findExpired' }, `findExpired #${number}`);
  }

  row(tag: string, name: string, because: string): Row<LockState> {
    const calls = [...this.#calls];
    return {
      name,
      because,
      tags: [tag],
      state: {},
      ...inSteps(() => createSteps(calls)),
      shown: [...this.#shown],
    };
  }

  #request(client: NodeId): { client: NodeId; seq: number } {
    // Sequence numbers skip, and pass 10.
    const seq = (this.#seqs.get(client) ?? -2) + 3;
    this.#seqs.set(client, seq);
    return { client, seq };
  }

  #apply(command: LockCommand): this {
    const entry: LockEntry = { index: this.#indexOffset + this.commands.push(command), term: this.#term, command };
    return this.#call(
      { call: 'applyEntry', with: entry },
      `entry ${entry.index}: ${formatLockCommand(command, (grant) => `the token from entry ${grant}`)}`,
    );
  }

  #call(call: Call, text: string): this {
    this.#calls.push({ ...call, atMs: this.#nowMs, ...(this.#sets && { sets: this.#sets, isOtherServer: true }) });
    this.#sets = undefined;
    this.#shown.push(text);
    return this;
  }
}

/** Creates a step for each call. The steps' checks share one model of the locks. */
function createSteps(calls: readonly Call[]): RowStep<LockState>[] {
  let model = noLocks;
  let polls = 0;
  const tokens = new Map<number, number | undefined>();
  const timings = new Map<number, Timing>();
  const checkEntry = ({ index, command }: LockEntry, nowMs: number, result: unknown): Problem | undefined => {
    const resolved = 'token' in command ? { ...command, token: tokens.get(command.token) ?? 0 } : command;
    const next = checkLockResult(model, { index, command: resolved }, result);
    if ('kind' in next) {
      const { kind, got, expected } = next;
      return { kind, message: `it returned ${got}; expected ${expected}`, details: { op: command.op, got, expected } };
    }
    model = next;
    tokens.set(index, (result as { readonly token?: number }).token);
    if ('ttlMs' in command) timings.set(index, { ttlMs: command.ttlMs, earliestMs: nowMs + command.ttlMs });
    return undefined;
  };
  return calls.map((call) => {
    const { atMs = 0, isOtherServer } = call;
    const entry = call.with as LockEntry | undefined;
    return {
      calls: [call],
      label: entry ? `entry ${entry.index}` : `findExpired #${++polls}`,
      check: ({ result }) => {
        if (isOtherServer) for (const [since, { ttlMs }] of timings) timings.set(since, { ttlMs });
        return entry ? checkEntry(entry, atMs, result) : checkExpiries(model, timings, atMs, result);
      },
    };
  });
}

function checkExpiries(
  { locks }: Model,
  timings: ReadonlyMap<number, Timing>,
  nowMs: number,
  result: unknown,
): Problem | undefined {
  const isCurrent = (one: Partial<Expire> | null): boolean =>
    one?.op === 'expire' && one.since !== undefined && locks[String(one.lock)]?.lease?.since === one.since;
  if (!Array.isArray(result) || !result.every(isCurrent))
    return {
      kind: 'not-a-lease',
      message: `it returned ${canonicalText(result)}; expected only expire commands for current leases`,
    };
  for (const [lock, { lease }] of Object.entries(locks)) {
    const timing = timings.get(lease?.since ?? 0);
    if (!timing) continue;
    timing.earliestMs ??= nowMs + timing.ttlMs;
    timing.latestMs ??= nowMs + timing.ttlMs;
    const isReported = (result as Expire[]).some((one) => one.lock === lock);
    const name = `the lease on ${lock} from entry ${lease?.since}`;
    if (isReported && nowMs < timing.earliestMs)
      return { kind: 'early', message: `it reported ${name}, ${timing.earliestMs - nowMs} ms too early` };
    if (!isReported && nowMs > timing.latestMs)
      return {
        kind: 'late',
        message: `it did not report ${name}, which ended at least ${nowMs - timing.latestMs} ms ago`,
      };
  }
  return undefined;
}
