import '../../protocols/index.ts';
import { expect, test } from 'vitest';
import { logOf } from '../../protocols/raft/script.ts';
import { TraceBuilder } from '../../testing/harness/trace-builder.ts';
import type { TraceEvent } from '../trace/events.ts';
import { reachOf, hitCountsIn, toReach } from './reach.ts';

const log = logOf(1, 1);
const events = (trace: TraceBuilder): readonly TraceEvent[] => trace.events;

test('counts nothing for an empty run', () => {
  expect(reachOf(new TraceBuilder({ S1: {} }).events)).toEqual({});
});

test('counts one election win per term', () => {
  const trace = new TraceBuilder({ S1: {}, S2: {} })
    .step('S1', { role: 'leader', currentTerm: 1 })
    .step('S1', { own: { x: 1 } })
    .step('S1', { currentTerm: 2 })
    .step('S2', { role: 'leader', currentTerm: 3 });
  expect(reachOf(events(trace))).toEqual({ 'elections won': 3 });
});

test('counts deleted or replaced entries as truncations, but not appended ones', () => {
  const grown = [...log, ...logOf(2)];
  const trace = new TraceBuilder({ S1: { log } })
    .step('S1', { log: grown })
    .step('S1', { log: log.slice(0, 1) })
    .step('S1', { log: logOf(3) });
  expect(reachOf(events(trace))).toEqual({ truncations: 2 });
});

test('counts commits only at a leader', () => {
  const trace = new TraceBuilder({ S1: { log, role: 'leader' }, S2: { log } })
    .step('S1', { commitIndex: 2 })
    .step('S2', { commitIndex: 2 });
  expect(reachOf(events(trace))).toEqual({ 'commits by a leader': 1 });
});

test('counts faults, with an extra counter for crashes that lose effects', () => {
  const faults: TraceEvent[] = [
    { kind: 'crash', at: 0, node: 'S1', unsent: 0, disk: {} },
    { kind: 'crash', at: 0, node: 'S1', unsent: 3, disk: {} },
    { kind: 'restart', at: 0, node: 'S1', state: {} },
    { kind: 'pause', at: 0, node: 'S1' },
    { kind: 'links', at: 0, cut: [['S1', 'S2']], up: [] },
    { kind: 'links', at: 0, cut: [], up: [] },
    { kind: 'network', at: 0, what: 'lost', from: 'S1', to: 'S2', message: 'M' },
    { kind: 'network', at: 0, what: 'doubled', from: 'S1', to: 'S2', message: 'M' },
    { kind: 'network', at: 0, what: 'cut', from: 'S1', to: 'S2', message: 'M' },
  ];
  expect(reachOf(faults)).toEqual({
    crashes: 2,
    'crashes between effects': 1,
    restarts: 1,
    pauses: 1,
    partitions: 1,
    'messages lost': 1,
    'messages doubled': 1,
  });
});

test('counts only replies with success: false as refusals', () => {
  const reply = (value: unknown): TraceEvent => ({
    ...(new TraceBuilder({ S1: {} }).step('S1', {}).events[1] as Extract<TraceEvent, { kind: 'step' }>),
    event: { kind: 'reply', from: 'S2', request: { type: 'AppendEntries' }, reply: value },
  });
  expect(reachOf([reply({ success: false }), reply({ success: true }), reply(null), reply({})])).toEqual({
    refusals: 1,
  });
});

test('counts come back by scenario, apart from other coverage counters', () => {
  const [first, second] = [
    { runs: 5, hits: 3, events: 80 },
    { runs: 1, hits: 0, events: 7 },
  ];
  const reach = { 'a leader changed': 4, ...toReach('S1 says "no", [twice]', first), ...toReach('b', second) };
  expect([...hitCountsIn(reach)]).toEqual([
    ['S1 says "no", [twice]', first],
    ['b', second],
  ]);
});
