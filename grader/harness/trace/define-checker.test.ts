import { expect, expectTypeOf, test } from 'vitest';
import { Broken, CheckerSet } from './checker.ts';
import { defineChecker } from './define-checker.ts';
import type { EmittedEffect, TraceEvent } from './events.ts';
import { emissionEvent, emissionOf, sendsIn, type ProtocolTypes } from './typed-events.ts';

const rule = { id: 'R', name: 'A rule', source: 'nowhere' };
const [node, at] = ['S1', 7];
const message = { type: 'ping' };

const events = {
  onBegin: { kind: 'begin', at, states: {}, disks: {} },
  onStep: { kind: 'step', at, node, event: { kind: 'start' }, before: {}, after: {}, changed: [], output: [] },
  onWritten: { kind: 'written', at, node, disk: {} },
  onCrash: { kind: 'crash', at, node, unsent: 0, disk: {} },
  onRestart: { kind: 'restart', at, node, state: {} },
} satisfies Record<string, TraceEvent>;

const effects = {
  onSend: { kind: 'send', to: 'S2', message, id: 1 },
  onReply: { kind: 'reply', to: 'S2', request: message, reply: 'pong', id: 1 },
  onClientReply: { kind: 'answer', request: 'x', reply: 'ok', id: 1 },
  onPersist: { kind: 'persist' },
  onApply: { kind: 'apply', index: 1, entry: 'x', result: 'ok' },
  onDecide: { kind: 'decide', value: 'x' },
} satisfies Record<string, EmittedEffect>;

const trace: TraceEvent[] = [
  ...Object.values(events),
  ...Object.values(effects).map((effect) => emissionEvent({ node, at, effect })),
  { kind: 'note', at, text: 'no handler receives this' },
];

/** Returns a checker whose memory lists the arguments of each call to its only handler. */
const recorder = (handler: string) =>
  defineChecker<ProtocolTypes, unknown[]>({
    ...rule,
    initial: [],
    [handler]: (calls: unknown[], ...args: unknown[]) => [...calls, args],
  });

function callsOf(handler: string) {
  const checker = recorder(handler);
  return trace.reduce((calls, event) => checker.step(calls, event) as unknown[], checker.start);
}

test.each(Object.entries(events))('%s receives only its own event, and subscribes to that kind', (handler, event) => {
  expect(callsOf(handler)).toEqual([[event]]);
  expect(recorder(handler).hears).toEqual([event.kind]);
});

test.each(Object.entries(effects))('%s receives only its own effect, with the node and time', (handler, effect) => {
  expect(callsOf(handler)).toEqual([[effect, node, at]]);
  expect(recorder(handler).hears).toEqual(['leave']);
});

test('a handler can set the memory to null', () => {
  const checker = defineChecker<ProtocolTypes, number | null>({ ...rule, initial: 1, onBegin: () => null });
  expect(checker.step(checker.start, events.onBegin)).toBeNull();
});

test('reports a violation under the rule', () => {
  const checker = defineChecker<ProtocolTypes, null>({
    ...rule,
    about: ['disk'],
    initial: null,
    onDecide: (_memory, _effect, decider) => new Broken({ summary: 'decided', nodes: [decider] }),
  });
  const set = new CheckerSet([checker]);
  expect(trace.flatMap((event) => set.step(event) ?? [])).toEqual([
    { rule, checker, violation: { summary: 'decided', nodes: [node] } },
  ]);
  expect(checker.about).toEqual(['disk']);
});

test('allows state merging unless the checker handles steps', () => {
  const handlers = [...Object.keys(events), ...Object.keys(effects)];
  expect(handlers.filter((handler) => !recorder(handler).ofEffects)).toEqual(['onStep']);
});

test('allowsStateMerging overrides the default in both directions', () => {
  const base = { ...rule, initial: null };
  expect(defineChecker({ ...base, allowsStateMerging: false, onSend: () => null })).not.toHaveProperty('ofEffects');
  expect(defineChecker({ ...base, allowsStateMerging: true, onStep: () => null }).ofEffects).toBe(true);
});

test("types the handlers' arguments by the protocol", () => {
  interface Types extends ProtocolTypes {
    readonly state: { readonly term: number };
    readonly message: { readonly type: 'ping'; readonly n: number } | { readonly type: 'pong' };
  }
  defineChecker<Types, null>({
    ...rule,
    initial: null,
    onStep(memory, { event, after }) {
      expectTypeOf(after.term).toEqualTypeOf<number>();
      if (event.kind === 'message') expectTypeOf(event.message).toEqualTypeOf<Types['message']>();
      return memory;
    },
  });
});

test('emissionOf and sendsIn extract the effects of a trace', () => {
  expect(trace.flatMap((event) => emissionOf(event) ?? [])).toEqual(
    Object.values(effects).map((effect) => ({ node, at, effect })),
  );
  expect(sendsIn(trace)).toEqual([{ node, at, effect: effects.onSend }]);
});
