import { expect, test, vi } from 'vitest';
import '../protocols/index.ts';
import { TraceBuilder } from '../testing/harness/trace-builder.ts';
import { Trace } from '../harness/trace/trace.ts';
import { explainStall } from './explain-stall.ts';

function stallOf({ events }: TraceBuilder, isInvariant = false) {
  const trace = new Trace();
  for (const event of events) trace.append(event);
  const rule = { id: 'LIVE', name: 'Progress', source: 'a paper' };
  const violation = { summary: 'S1 waits', nodes: ['S1'] };
  return explainStall({ trace, broken: { rule, violation, step: events.length, isInvariant } });
}

const cluster = () => new TraceBuilder({ S1: {}, S2: {} });
const ping = { event: { kind: 'message', from: 'S2', message: { type: 'Ping' } } } as const;

test('explains no violation of an invariant', () => {
  expect(stallOf(cluster(), true)).toBeUndefined();
});

test('falls back to the last message if the state is malformed', () => {
  vi.stubEnv('GRADE_STRICT', undefined);
  const stall = stallOf(cluster().step('S1', { log: null as never }, ping));
  expect(stall).toMatchObject({ node: 'S1', lines: ['S1 last received Ping() from S2.'], evidence: [1] });
});

test('lists only the private fields that changed last', () => {
  const builder = cluster();
  let own = {};
  for (const field of ['a', 'b', 'c', 'd', 'a'])
    builder.step('S1', { own: (own = { ...own, [field]: builder.events.length }) });
  expect(stallOf(builder)?.lines.at(-1)).toBe(
    'Your own fields at S1, latest change first: own.a = 5, own.d = 4, own.c = 3',
  );
});

test('lists the member that changed last in a large private record', () => {
  const notes = { first: 'x'.repeat(30), second: 'y'.repeat(30), third: 3, count: 0 };
  const builder = cluster()
    .step('S1', { own: { notes } })
    .step('S1', { own: { notes: { ...notes, count: 1 } } });
  expect(stallOf(builder)?.lines.at(-1)).toMatch(/^Your own fields at S1, latest change first: own.notes.count = 1, /);
});

test('forgets the deliveries and private fields from before a restart', () => {
  const stall = stallOf(
    cluster()
      .step('S1', { own: { a: 1 } }, ping)
      .crashAndRestart('S1')
      .step('S1', {}, ping),
  );
  expect(stall?.lines).toEqual([expect.stringContaining('nothing from a leader since its restart')]);
  expect(stall?.lastDeliveries).toEqual([4]);
});
