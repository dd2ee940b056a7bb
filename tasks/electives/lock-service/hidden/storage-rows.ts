import { canonicalText, isEqual, mismatch, type Call, type Row } from '#harness/suite';
import type { Plain, StorageRead, StorageReply, StorageState, StorageWrite } from '#tasks/electives/lock-service';

export type StorageEvent = StorageRead | StorageWrite | 'restart';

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
  return {
    name,
    because,
    tags: ['storage', tag],
    state: {},
    calls: events.map(callOf),
    shown: events.map((event, i) => `${i + 1}. ${describe(event)}`),
    judge: (outcomes) => {
      const accepted: (StorageRead | StorageWrite)[] = [];
      for (const [i, event] of events.entries()) {
        if (event === 'restart') continue;
        const earlier = accepted.filter(({ lock }) => lock === event.lock);
        const expected: StorageReply = earlier.some(({ token }) => token > event.token)
          ? { ok: false, error: 'fenced' }
          : {
              ok: true,
              ...(event.type === 'StorageRead' && { value: earlier.findLast((one) => 'value' in one)?.value ?? null }),
            };
        const actual = outcomes[i]?.result as Readonly<Record<string, unknown>> | undefined;
        const [field] = Object.entries(expected).find(([key, value]) => !isEqual(actual?.[key], value)) ?? [];
        if (field !== undefined)
          return mismatch(
            field,
            `step ${i + 1} returned ${canonicalText(actual)}; expected ${canonicalText(expected)}`,
            { isAccepted: actual?.['ok'] },
          );
        if (expected.ok) accepted.push(event);
      }
      return undefined;
    },
  };
}
