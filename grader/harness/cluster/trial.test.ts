import { afterEach, beforeEach, expect, test } from 'vitest';
import { REPLACE_FUNCTIONS_HOOK } from './wrap-functions.ts';
import { setActiveTrialCalls, TrialCalls, trialModule } from './trial.ts';

// Test files share a process, and a run in an earlier file may have left its trial active.
beforeEach(() => setActiveTrialCalls(undefined));
afterEach(() => setActiveTrialCalls(undefined));

const reference = { add: (a: number, b: number) => a + b, log: { size: () => 7 } };

test('delegates the selected call, and all functions not listed in own, to the reference', () => {
  const module = trialModule({ add: () => 0, log: { size: () => 1 } }, reference) as typeof reference;
  expect(module.add(1, 2)).toBe(0);
  const calls = new TrialCalls({ own: ['add'], call: 1 });
  setActiveTrialCalls(calls);
  expect([module.add(1, 2), module.add(1, 2), module.add(1, 2), module.log.size()]).toEqual([0, 3, 0, 7]);
  expect(calls.take().map((call) => call.function)).toEqual(['add', 'add', 'add', 'log.size']);
  expect(calls.take()).toEqual([]);
});

test('intercepts the internal calls of a compiled module', () => {
  let add = (_a: number, _b: number): unknown => 0;
  const compiled = {
    twice: (a: number) => add(a, a),
    [REPLACE_FUNCTIONS_HOOK]: (wrap: (value: unknown, name: string) => unknown) => {
      add = wrap(add, 'add') as typeof add;
    },
  };
  const module = trialModule(compiled, reference) as typeof compiled;
  setActiveTrialCalls(new TrialCalls({ own: [] }));
  expect(module.twice(4)).toBe(8);
});

test("keeps the learner's functions that the reference lacks", () => {
  const module = trialModule({ mine: () => 'mine', onTimer: () => 'fired', limit: 3 }, reference) as {
    mine: () => string;
    onTimer: () => string;
    limit: number;
  };
  const calls = new TrialCalls({ own: [] });
  setActiveTrialCalls(calls);
  expect([module.mine(), module.onTimer(), module.limit]).toEqual(['mine', 'fired', 3]);
  // The handler call is recorded so that its actions aren't attributed to another function.
  expect(calls.take()).toEqual([{ function: 'onTimer', isOwn: true }]);
});
