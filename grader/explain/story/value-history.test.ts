import { expect, test } from 'vitest';
import { TraceBuilder } from '../../testing/harness/trace-builder.ts';
import type { StateCopy } from '../../harness/trace/events.ts';
import { copiesOf, membersNamed, type Subject } from '../../harness/trace/subject.ts';
import { historyOf } from './value-history.ts';

const anyState = {
  stateOf: (_node: string, fields: object) => ({ ...fields }),
  diskOf: ({ kept }: StateCopy) => ({ kept }),
};
const traceOf = () => new TraceBuilder<Record<string, unknown>>({ S1: {} }, anyState);
const summarize = (subject: Subject, { events }: ReturnType<typeof traceOf>) =>
  historyOf(subject, events).map(({ event, isLoss }) => `${isLoss ? 'loses' : 'stores'} at ${events.indexOf(event)}`);

test.each([
  ['an array', (...items: unknown[]) => items],
  ['a Map', (...items: unknown[]) => new Map(items.entries())],
  ['nested records', (...items: unknown[]) => ({ slots: Object.fromEntries(items.map((item, i) => [i, { item }])) })],
])('follows a value through %s', (_name, store) => {
  const trace = traceOf()
    .step('S1', { kept: store({ id: 1 }) })
    .step('S1', { kept: store({ id: 1 }, { id: 2 }) })
    .step('S1', { kept: store({ id: 1 }, { id: 2 }, { id: 3 }) })
    .step('S1', { kept: store({ id: 1 }) });
  expect(summarize(copiesOf({ id: 2 }), trace)).toEqual(['stores at 2', 'loses at 4']);
});

test('a crash loses only what is not on the disk', () => {
  const trace = traceOf()
    .step('S1', { kept: ['a'], cache: ['b'] })
    .crashAndRestart('S1');
  expect(summarize(copiesOf('a'), trace)).toEqual(['stores at 1']);
  expect(summarize(copiesOf('b'), trace)).toEqual(['stores at 1', 'loses at 2']);
});

test('discarding a value that is no longer needed is no loss', () => {
  const trace = traceOf()
    .step('S1', { kept: ['a'] })
    .step('S1', { kept: [], isCompacted: true });
  const subject = { ...copiesOf('a'), mayDiscard: (state: StateCopy) => state['isCompacted'] === true };
  expect(summarize(subject, trace)).toEqual(['stores at 1']);
});

test('follows a key in records and Maps, and ignores other keys', () => {
  const trace = traceOf()
    .step('S1', { data: { x: 1 } })
    .step('S1', { data: { x: 1, y: 1 } })
    .step('S1', { data: new Map([['x', 2]]) });
  expect(summarize(membersNamed('x'), trace)).toEqual(['stores at 1', 'stores at 3']);
});
