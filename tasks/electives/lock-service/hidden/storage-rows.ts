import {
  canonicalText,
  inSteps,
  isEqual,
  wrong,
  type Call,
  type CallOutcome,
  type Problem,
  type Row,
  type RowStep,
} from '#harness/suite';
import type { Plain, StorageRead, StorageReply, StorageState, StorageWrite } from '#tasks/electives/lock-service';

type StorageRequest = StorageRead | StorageWrite;
export type StorageEvent = StorageRequest | 'restart';

export const read = (token: number, lock = 'a'): StorageRequest => ({ type: 'StorageRead', lock, token });

export const write = (token: number, value: Plain, lock = 'a'): StorageRequest => ({
  type: 'StorageWrite',
  lock,
  token,
  value,
});

function describe(event: StorageEvent): string {
  if (event === 'restart') return 'the storage server restarts from its disk';
  return `${'value' in event ? `write ${event.lock} = ${canonicalText(event.value)}` : `read ${event.lock}`} with token ${event.token}`;
}

const callOf = (event: StorageEvent): Call =>
  event === 'restart' ? { call: 'parts.restart' } : { call: 'value' in event ? 'onWrite' : 'onRead', with: event };

export function storageRow(
  tag: string,
  name: string,
  events: readonly StorageEvent[],
  because: string,
): Row<StorageState> {
  const accepted: StorageRequest[] = [];
  const steps = events.map((event, i): RowStep<StorageState> => {
    const calls = [callOf(event)];
    if (event === 'restart') return { calls };
    const expected = expectedReply(event, accepted);
    if (expected.ok) accepted.push(event);
    return { calls, label: `event ${i + 1} (${describe(event)})`, check: ({ result }) => checkReply(result, expected) };
  });
  return {
    name,
    because,
    tags: ['storage', tag],
    state: {},
    ...inSteps(steps),
    shown: events.map((event, i) => `${i + 1}. ${describe(event)}`),
  };
}

/** Sends `second` while the handler of `first` may still be waiting. Either request may take effect first. */
export function overlapRow(
  name: string,
  first: StorageRequest,
  second: StorageRequest,
  reads = [read(Math.min(first.token, second.token)), read(Math.max(first.token, second.token))],
): Row<StorageState> {
  const requests = [first, second, ...reads];
  return {
    name,
    because: 'Other requests run at every await, so a token that passed the check before it may be stale after it.',
    tags: ['storage', 'overlap'],
    state: {},
    calls: [
      { ...callOf(first), mayWait: true, defersWrites: true, timers: 0 },
      { ...callOf(second), thenMs: 1000 },
      ...reads.map(callOf),
    ],
    shown: requests.map(
      (request, i) => `${i + 1}. ${describe(request)}${request === second ? ', while request 1 is still waiting' : ''}`,
    ),
    check: (outcomes) => {
      const replies = new Map(requests.map((request, i) => [request, replyTo(i + 1, outcomes)]));
      if (fitsOrder(replies, requests) || fitsOrder(replies, [second, first, ...reads])) return undefined;
      const listed = [...replies.values()].map((reply, i) => `${i + 1}. ${canonicalText(reply)}`).join(', ');
      return {
        kind: 'not-atomic',
        message: `neither order of requests 1 and 2 gives these replies: ${listed}`,
        wrong: { ...wrong.action('reply'), call: Math.max(2, firstWrongCall(replies, requests)) },
      };
    },
  };
}

/** Returns the reply to the call with this 1-based number, even if it was sent during a later call. */
function replyTo(call: number, outcomes: readonly CallOutcome<StorageState>[]): unknown {
  const answers = outcomes.flatMap(({ effects }) => effects).filter((effect) => effect.kind === 'answer');
  return answers.find(({ id, reply }) => id === call && reply !== undefined)?.reply;
}

/** Whether a server that handles one request at a time, in this order, gives these replies. */
function fitsOrder(replies: ReadonlyMap<StorageRequest, unknown>, order: readonly StorageRequest[]): boolean {
  const accepted: StorageRequest[] = [];
  for (const request of order) {
    const expected = expectedReply(request, accepted);
    if (checkReply(replies.get(request), expected)) return false;
    if (expected.ok) accepted.push(request);
  }
  return true;
}

function expectedReply(request: StorageRequest, accepted: readonly StorageRequest[]): StorageReply {
  const earlier = accepted.filter(({ lock }) => lock === request.lock);
  if (earlier.some(({ token }) => token > request.token)) return { ok: false, error: 'fenced' };
  return {
    ok: true,
    ...(request.type === 'StorageRead' && { value: earlier.findLast((access) => 'value' in access)?.value ?? null }),
  };
}

/** Compares a reply with the expected reply. The problem's `kind` is the name of the first wrong field. */
function checkReply(result: unknown, expected: StorageReply): Problem | undefined {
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

/** Returns the first call whose reply differs from the one that it would get if the requests did not overlap. */
function firstWrongCall(replies: ReadonlyMap<StorageRequest, unknown>, requests: readonly StorageRequest[]): number {
  return requests.findIndex((_, i) => !fitsOrder(replies, requests.slice(0, i + 1))) + 1;
}
