// Models of the lock table and of the storage server, with which the rows compare each result.

import { canonicalText, checkLockResult, isEqual, noLocks, wrong } from '#harness/suite';
import type { Call, CallOutcome, Problem, RowStep } from '#harness/suite';
import type { Expire, LockEntry, LockState, StorageReply, StorageState } from '#tasks/electives/lock-service';
import type { StorageRequest } from './calls.ts';

type LockTable = typeof noLocks;

/**
 * The earliest and latest time at which a lease may expire. A solution may count `ttlMs` from when it applies the
 * lease's entry, or from the first `findExpired` call after that. For a lease from a snapshot, it may count from any
 * call up to the first `findExpired` call.
 */
interface ExpiryWindow {
  readonly ttlMs: number;
  readonly earliestMs: number;
  latestMs?: number;
}

/** Creates a step for each call. The steps' checks share one model of the locks. */
export function historySteps(calls: readonly Call[]): RowStep<LockState>[] {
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
        if (isOtherServer)
          for (const [since, { ttlMs }] of expiryWindows) expiryWindows.set(since, { ttlMs, earliestMs: atMs + ttlMs });
        return entry ? checkEntry(entry, atMs, result) : checkExpiries(model, expiryWindows, atMs, result);
      },
    };
  });
}

/** findExpired must report exactly the current leases whose time has passed. Within an ExpiryWindow, it may choose. */
function checkExpiries(
  { locks }: LockTable,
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

/** A request is fenced if an accepted one for its lock had a higher token. A read returns the last accepted write. */
export function expectedReply(request: StorageRequest, accepted: readonly StorageRequest[]): StorageReply {
  const earlier = accepted.filter(({ lock }) => lock === request.lock);
  if (earlier.some(({ token }) => token > request.token)) return { ok: false, error: 'fenced' };
  return {
    ok: true,
    ...(request.type === 'StorageRead' && { value: earlier.findLast((access) => 'value' in access)?.value ?? null }),
  };
}

/** Compares a reply with the expected reply. The problem's `kind` is the name of the first wrong field. */
export function checkReply(result: unknown, expected: StorageReply): Problem | undefined {
  const actual = result as Readonly<Record<string, unknown>> | undefined;
  const [field] = Object.entries(expected).find(([key, value]) => !isEqual(actual?.[key], value)) ?? [];
  if (field === undefined) return undefined;
  return {
    kind: field,
    message: `it returned ${canonicalText(actual)}; expected ${canonicalText(expected)}`,
    details: { isAccepted: actual?.['ok'] },
    wrong: wrong.result(field),
  };
}

/** Returns the reply to the call with this 1-based number, even if it was sent during a later call. */
export function replyTo(call: number, outcomes: readonly CallOutcome<StorageState>[]): unknown {
  const answers = outcomes.flatMap(({ effects }) => effects).filter((effect) => effect.kind === 'answer');
  return answers.find(({ id, reply }) => id === call && reply !== undefined)?.reply;
}

/** Whether a server that handles one request at a time, in this order, gives these replies. */
export function fitsOrder(replies: ReadonlyMap<StorageRequest, unknown>, order: readonly StorageRequest[]): boolean {
  const accepted: StorageRequest[] = [];
  for (const request of order) {
    const expected = expectedReply(request, accepted);
    if (checkReply(replies.get(request), expected)) return false;
    if (expected.ok) accepted.push(request);
  }
  return true;
}

/** Returns the first call whose reply differs from the one that it would get if the requests did not overlap. */
export function firstWrongCall(
  replies: ReadonlyMap<StorageRequest, unknown>,
  requests: readonly StorageRequest[],
): number {
  return requests.findIndex((_, i) => !fitsOrder(replies, requests.slice(0, i + 1))) + 1;
}
