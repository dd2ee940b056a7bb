import { canonicalText, inSteps, overlapping, wrong, type Row, type RowStep } from '#harness/suite';
import type { LockState, StorageState } from '#tasks/electives/lock-service';
import { callOf, describeEvent, LogHistory, readWith, type StorageEvent, type StorageRequest } from './calls.ts';
import { checkReply, expectedReply, firstWrongCall, fitsOrder, historySteps, replyTo } from './checks.ts';

interface HistoryCase extends Pick<Row, 'name' | 'tags' | 'because'> {
  readonly history: LogHistory;
}

/** Each entry must get the result that the lesson's table gives it, and each poll must report the expired leases. */
export function historyRow({ history: { calls, shown }, ...row }: HistoryCase): Row<LockState> {
  return {
    ...row,
    state: {},
    ...inSteps(() => historySteps(calls)),
    shown,
    reasons: {
      token: 'Each grant needs an integer token above that of every earlier grant of the lock.',
      'not-a-lease': 'findExpired reports only leases that are currently held.',
    },
  };
}

interface StorageCase extends Pick<Row, 'name' | 'tags' | 'because'> {
  readonly events: readonly StorageEvent[];
}

/** The storage server must answer each request as `expectedReply` does, whatever restarts lie in between. */
export function storageRow({ name, tags = [], events, because }: StorageCase): Row<StorageState> {
  const accepted: StorageRequest[] = [];
  const steps = events.map((event, i): RowStep<StorageState> => {
    const calls = [callOf(event)];
    if (event === 'restart') return { calls };
    const expected = expectedReply(event, accepted);
    if (expected.ok) accepted.push(event);
    return {
      calls,
      label: `event ${i + 1} (${describeEvent(event)})`,
      check: ({ result }) => checkReply(result, expected),
    };
  });
  return {
    name,
    tags: ['storage', ...tags],
    state: {},
    ...inSteps(steps),
    shown: events.map((event, i) => `${i + 1}. ${describeEvent(event)}`),
    because,
  };
}

interface OverlapCase extends Pick<Row, 'name'> {
  /** The requests that are handled before `first` and `second`. */
  readonly before?: readonly StorageRequest[];
  readonly first: StorageRequest;
  readonly second: StorageRequest;
  /** The reads that follow, and show what the server has stored. Defaults to one with each token, the lower first. */
  readonly reads?: readonly StorageRequest[];
}

/** Sends `second` while the handler of `first` may still be waiting. The replies must fit one order of the two. */
export function overlapRow({
  name,
  before = [],
  first,
  second,
  reads = [readWith(Math.min(first.token, second.token)), readWith(Math.max(first.token, second.token))],
}: OverlapCase): Row<StorageState> {
  const requests = [...before, first, second, ...reads];
  const [firstCall, secondCall] = [before.length + 1, before.length + 2];
  return {
    name,
    tags: ['storage', 'overlap'],
    state: {},
    calls: [
      ...before.map(callOf),
      overlapping(callOf(first)),
      { ...callOf(second), thenMs: 1000 },
      ...reads.map(callOf),
    ],
    shown: requests.map(
      (request, i) =>
        `${i + 1}. ${describeEvent(request)}${request === second ? `, while request ${firstCall} is still waiting` : ''}`,
    ),
    check: (outcomes) => {
      const replies = new Map(requests.map((request, i) => [request, replyTo(i + 1, outcomes)]));
      if (fitsOrder(replies, requests) || fitsOrder(replies, [...before, second, first, ...reads])) return undefined;
      const listed = [...replies.values()].map((reply, i) => `${i + 1}. ${canonicalText(reply)}`).join(', ');
      return {
        kind: 'not-atomic',
        message: `neither order of requests ${firstCall} and ${secondCall} gives these replies: ${listed}`,
        wrong: { ...wrong.action('reply'), call: Math.max(secondCall, firstWrongCall(replies, requests)) },
      };
    },
    because: 'Other requests run at every await, so a token that passed the check before it may be stale after it.',
  };
}
