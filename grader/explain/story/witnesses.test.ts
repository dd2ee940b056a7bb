import { expect, test } from 'vitest';
import { leaderCompleteness } from '../../protocols/raft/checkers/leader-completeness.ts';
import { TraceBuilder } from '../../testing/harness/trace-builder.ts';
import { Broken } from '../../harness/trace/checker.ts';
import { defineChecker } from '../../harness/trace/define-checker.ts';
import { findWitnesses } from './witnesses.ts';

const entry = (term: number) => ({ term, command: { op: 'noop' } }) as const;

test('keeps only the commit that a later election contradicts', () => {
  const trace = new TraceBuilder({ S1: {}, S2: {}, S3: {} })
    .step('S1', { role: 'leader', currentTerm: 1, log: [entry(1), entry(1), entry(1)] })
    .step('S1', { commitIndex: 1 })
    .step('S1', { commitIndex: 2 })
    .step('S1', { commitIndex: 3 })
    .step('S3', { role: 'leader', currentTerm: 2, log: [entry(1), entry(1), entry(1)] })
    .step('S2', { role: 'leader', currentTerm: 3, log: [entry(1)] });
  const { summary = '' } = trace.violation(leaderCompleteness) ?? {};
  expect(summary).toContain('lacks entry 2');
  expect(findWitnesses(trace.events, leaderCompleteness, summary)).toEqual([trace.events[3]]);
});

test('keeps an event without which the checker throws', () => {
  const checker = defineChecker<never, readonly unknown[]>({
    id: 'TWICE',
    name: 'A value is decided once',
    source: '',
    initial: null as never,
    onPersist: () => [],
    onDecide: (values, { value }, node) =>
      values.includes(value) ? new Broken({ summary: 'twice', nodes: [node] }) : [...values, value],
  });
  const trace = new TraceBuilder({ S1: {} }).beginWrite('S1').decide('S1', 'a').decide('S1', 'b').decide('S1', 'a');
  expect(findWitnesses(trace.events, checker, 'twice')).toEqual(trace.events.slice(1, 3));
});
