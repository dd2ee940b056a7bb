import { canonicalText, inSteps, isEqual, type Call, type Problem, type Row, type RowStep } from '#harness/suite';
import type { Plain, StorageRead, StorageReply, StorageState, StorageWrite } from '#tasks/electives/lock-service';

type StorageRequest = StorageRead | StorageWrite;
export type StorageEvent = StorageRequest | 'restart';

export const read = (token: number, lock = 'a'): StorageEvent => ({ type: 'StorageRead', lock, token });

export const write = (token: number, value: Plain, lock = 'a'): StorageEvent => ({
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
    return { calls, label: `step ${i + 1} (${describe(event)})`, check: ({ result }) => checkReply(result, expected) };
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
  };
}
