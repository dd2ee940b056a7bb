import { expect, test } from 'vitest';
import { beginStep, restoreStepOf, trackOriginStep, currentBreakpoint, watchCalls, countModuleCalls } from './calls.ts';

const part = {
  name: 'plain',
  add: (a: number, b: number) => a + b,
  log: {
    first: 1,
    last(this: { readonly first: number }) {
      return this.first;
    },
  },
};
type Part = typeof part;

/** These tests must run in order, because the call counter is global to the process. */
test('reports no breakpoint until an observer is set', () => {
  const { add } = countModuleCalls(part) as unknown as Part;
  beginStep();
  expect(add(1, 2)).toBe(3);
  expect(currentBreakpoint()).toEqual({});
});

test('numbers calls, flags the first of each step, and attributes a delayed effect to its step', () => {
  const seen: [number, boolean][] = [];
  watchCalls((call, isFirst) => {
    seen.push([call, isFirst]);
    return undefined;
  });
  const { add, log, name } = countModuleCalls(part) as unknown as Part;
  expect(name).toBe('plain');
  const from = seen.length;
  beginStep();
  expect([add(1, 2), log.last()]).toEqual([3, 1]);
  const [first, second] = seen.slice(from);
  expect([first?.[1], second?.[1]]).toEqual([true, false]);
  const call = first?.[0] ?? 0;
  expect(second?.[0]).toBe(call + 1);
  const effect = trackOriginStep({});
  beginStep();
  // This step has made no call yet, so the last step that made one is used.
  expect(currentBreakpoint()).toEqual({ stopBefore: { call, isExact: false } });
  add(2, 2);
  expect(currentBreakpoint()).toEqual({ stopBefore: { call: call + 2, isExact: true } });
  restoreStepOf(effect);
  expect(currentBreakpoint()).toEqual({ stopBefore: { call, isExact: true } });
});

test('lets the observer intercept a call', () => {
  watchCalls(() => (original, self, args) => [original.apply(self, args), 'seen']);
  const { log } = countModuleCalls(part) as unknown as Part;
  expect(log.last()).toEqual([1, 'seen']);
});
