import { describe, expect, test } from 'vitest';
import { generateHistory, randomRegisterCalls } from '../../../testing/harness/histories.ts';
import { ClientTrace, traceOf } from '../../../testing/harness/history-trace.ts';
import { canonicalText } from '../../kernel/plain.ts';
import type { Plain } from '../../node/plain.ts';
import { Broken } from '../../trace/checker.ts';
import type { TraceEvent } from '../../trace/events.ts';
import { linearizability, type FoldOptions, type LinearizabilityMemory } from './fold.ts';
import { registerSpecification } from './specification.ts';

const write = (value: Plain, key = 'x'): Plain => ({ type: 'write', key, value });
const read: Plain = { type: 'read', key: 'x' };
const ok: Plain = { type: 'write_ok' };
const readOk = (value: Plain): Plain => ({ type: 'read_ok', value });

/** Runs the checker over the events. Returns its final memory, or the violation and its event index. */
function fold(
  events: readonly TraceEvent[],
  options?: FoldOptions,
): { readonly memory: LinearizabilityMemory } | { readonly broken: Broken; readonly at: number } {
  const checker = linearizability(options);
  let memory = checker.start;
  for (const [at, event] of events.entries()) {
    const next = checker.step(memory, event);
    if (next instanceof Broken) return { broken: next, at };
    memory = next;
  }
  return { memory };
}

const memoryText = ({ events }: ClientTrace): string => canonicalText(fold(events));

test.each(['__proto__', 'constructor'])('treats %s as an ordinary key', (key) => {
  const trace = new ClientTrace().operation('C1', write(1, key), ok).operation('C1', { type: 'read', key }, readOk(1));
  expect(fold(trace.events)).toHaveProperty('memory');
});

describe('reports a violation at the step where', () => {
  test('a read returns a value that was overwritten before the read began', () => {
    const trace = new ClientTrace()
      .operation('C1', write(1), ok)
      .operation('C1', write(2), ok)
      .invoke('C2', read)
      .ok('C2', readOk(1))
      .operation('C3', read, readOk(2));
    expect(fold(trace.events)).toEqual({
      at: 5,
      broken: new Broken({
        summary: "C2's read of x returned 1, but every valid order of the operations gives 2",
        got: '1',
        expected: '2',
        nodes: ['C2'],
      }),
    });
  });

  test('a client reports an indefinite error as a result', () => {
    const trace = new ClientTrace().operation('C1', write(1), { type: 'error', code: 13 });
    expect(fold(trace.events)).toMatchObject({
      broken: { got: 'error 13 as a result', expected: 'a retry, or a report that the outcome is unknown' },
    });
  });

  test('a client reports a failure for a write that was already observed', () => {
    const trace = new ClientTrace()
      .invoke('C1', write(1))
      .operation('C2', read, readOk(1))
      .answer('C1', { type: 'fail', code: 11 });
    expect(fold(trace.events)).toMatchObject({
      at: 3,
      broken: {
        summary:
          'C1 reports that its write of 1 to x failed, but the results of other operations show that it took effect',
      },
    });
  });

  test('a failed write is observed', () => {
    const trace = new ClientTrace()
      .invoke('C1', write(1))
      .answer('C1', { type: 'fail', code: 11 })
      .operation('C2', read, readOk(1));
    expect(fold(trace.events)).toMatchObject({ at: 3, broken: { expected: 'error 20 (no value)' } });
  });

  test('an indefinite write takes effect a second time', () => {
    const trace = new ClientTrace().invoke('C1', write(1)).answer('C1', { type: 'info' });
    trace.operation('C2', read, readOk(1)).operation('C3', write(2), ok).operation('C2', read, readOk(2));
    expect(fold(trace.events)).toHaveProperty('memory');
    trace.operation('C2', read, readOk(1));
    expect(fold(trace.events)).toMatchObject({ broken: { expected: '2' } });
  });
});

describe('reports no violation when', () => {
  test('an indefinite write takes effect late', () => {
    const trace = new ClientTrace().invoke('C1', write(1)).answer('C1', { type: 'info' });
    trace
      .operation('C3', write(2), ok)
      .operation('C2', read, readOk(2))
      .operation('C1', read, readOk(1))
      .operation('C2', read, readOk(1));
    expect(fold(trace.events)).toHaveProperty('memory');
  });

  test('a read observes a write that was overwritten before it became indefinite', () => {
    const trace = new ClientTrace()
      .invoke('C1', write(1))
      .invoke('C2', read)
      .operation('C3', write(2), ok)
      .answer('C1', { type: 'info' })
      .ok('C2', readOk(1))
      .operation('C3', read, readOk(2));
    expect(fold(trace.events)).toHaveProperty('memory');
  });

  test.each<[string, unknown]>([
    ['nothing', undefined],
    ['no outcome', { type: 'done' }],
    ['a string', 'ok'],
  ])('a client responds with %s, which makes the operation indefinite', (_, reply) => {
    const trace = new ClientTrace()
      .invoke('C1', write(1))
      .answer('C1', reply)
      .operation('C2', read, { type: 'error', code: 20 })
      .operation('C2', read, readOk(1));
    expect(fold(trace.events)).toHaveProperty('memory');
  });

  test('a client crashes, or starts an operation before finishing the previous one', () => {
    const trace = new ClientTrace()
      .invoke('C1', write(1))
      .invoke('C1', write(2))
      .ok('C1', ok)
      .operation('C2', read, readOk(2))
      .operation('C2', read, readOk(1));
    expect(fold(trace.events)).toHaveProperty('memory');
    const crash: TraceEvent = { kind: 'crash', at: 0, node: 'C1', unsent: 0, disk: {} };
    const crashed = [
      ...new ClientTrace().invoke('C1', write(1)).events,
      crash,
      ...new ClientTrace().operation('C2', read, { type: 'error', code: 20 }).operation('C2', read, readOk(1)).events,
    ];
    expect(fold(crashed)).toHaveProperty('memory');
  });

  test('requests go to servers rather than client nodes', () => {
    const trace = new ClientTrace().operation('S1', read, readOk(7));
    expect(fold(trace.events)).toEqual({ memory: { keys: {}, at: {} } });
  });

  test('the configuration limit is exceeded', () => {
    const trace = new ClientTrace();
    const cas = (from: Plain, to: Plain): Plain => ({ type: 'cas', key: 'x', from, to });
    trace.operation('C1', write(1), ok);
    for (const [i, value] of [2, 3, 4, 5].entries()) trace.invoke(`C${i + 2}`, cas(1, value));
    trace
      .operation('C9', read, readOk(1))
      .operation('C9', write(1), ok)
      .operation('C9', write(7), ok)
      .operation('C9', read, readOk(1));
    expect(fold(trace.events)).toHaveProperty('broken');
    expect(fold(trace.events, { configurationsMax: 1 })).toHaveProperty('memory');
  });
});

describe('checker memory', () => {
  test('is equal for histories that allow the same continuations', () => {
    const long = new ClientTrace()
      .operation('C1', write(3), ok)
      .operation('C2', write(1), ok)
      .operation('C1', read, readOk(1))
      .operation('C3', write(1), ok);
    expect(memoryText(long)).toBe(memoryText(new ClientTrace().operation('C1', write(1), ok)));
  });

  test('does not depend on the invocation order of concurrent operations', () => {
    const one = new ClientTrace().invoke('C1', write(1)).invoke('C2', write(2)).invoke('C10', read);
    const other = new ClientTrace().invoke('C10', read).invoke('C2', write(2)).invoke('C1', write(1));
    expect(memoryText(one)).toBe(memoryText(other));
  });

  test('does not depend on which client issued an indefinite operation', () => {
    const twoIndefiniteWrites = (first: string, second: string) =>
      new ClientTrace()
        .invoke(first, write(1))
        .answer(first, { type: 'info' })
        .invoke(second, write(2))
        .answer(second, { type: 'info' });
    expect(memoryText(twoIndefiniteWrites('C1', 'C2'))).toBe(memoryText(twoIndefiniteWrites('C4', 'C3')));
  });

  test('is plain data and is not mutated by later steps', () => {
    const trace = new ClientTrace().operation('C1', write(1), ok).invoke('C2', write(2)).invoke('C3', read);
    const checker = linearizability();
    const memory = trace.events.reduce<LinearizabilityMemory>(
      (before, event) => checker.step(before, event) as LinearizabilityMemory,
      checker.start,
    );
    const text = canonicalText(memory);
    for (const value of [1, 2, 9])
      checker.step(memory, new ClientTrace().ok('C3', readOk(value)).events[0] as TraceEvent);
    expect(canonicalText(memory)).toBe(text);
    expect(structuredClone(memory)).toEqual(memory);
    // A different checker instance, with its own caches, can continue from the same memory.
    expect(
      linearizability().step(structuredClone(memory), new ClientTrace().ok('C3', readOk(9)).events[0] as TraceEvent),
    ).toMatchObject({ got: '9', expected: '1 or 2' });
  });

  test('stays small over a long history with dozens of indefinite operations', () => {
    const history = generateHistory(1, {
      specification: registerSpecification,
      clients: 6,
      operations: 600,
      call: randomRegisterCalls({ keys: 3, values: 600, casPerTen: 2 }),
      indefinitePerTen: 1,
    });
    const end = fold(traceOf(history));
    expect(history.filter(({ returnedAt }) => returnedAt === undefined).length).toBeGreaterThan(40);
    if (!('memory' in end)) throw new Error(end.broken.summary);
    for (const { configurations, isCut } of Object.values(end.memory.keys)) {
      expect(isCut).toBe(false);
      expect(configurations.length).toBeLessThan(100);
    }
  });
});
