import { afterEach, expect, test } from 'vitest';
import { EXCHANGE } from './exchange.ts';
import { takeInHand, TrialCalls, trialModule } from './trial.ts';

afterEach(() => takeInHand(undefined));

const reference = { add: (a: number, b: number) => a + b, log: { size: () => 7 } };

test('the reference answers for all functions but the learner’s own, and for one call in any case', () => {
  const module = trialModule({ add: () => 0, log: { size: () => 1 } }, reference) as typeof reference;
  expect(module.add(1, 2)).toBe(0);
  const calls = new TrialCalls({ own: ['add'], call: 1 });
  takeInHand(calls);
  expect([module.add(1, 2), module.add(1, 2), module.add(1, 2), module.log.size()]).toEqual([0, 3, 0, 7]);
  expect(calls.take().map((call) => call.function)).toEqual(['add', 'add', 'add', 'log.size']);
  expect(calls.take()).toEqual([]);
});

test('a compiled module is exchanged from within, so that its own calls are heard too', () => {
  let add = (_a: number, _b: number): unknown => 0;
  const compiled = {
    twice: (a: number) => add(a, a),
    [EXCHANGE]: (by: (value: unknown, name: string) => unknown) => {
      add = by(add, 'add') as typeof add;
    },
  };
  const module = trialModule(compiled, reference) as typeof compiled;
  takeInHand(new TrialCalls({ own: [] }));
  expect(module.twice(4)).toBe(8);
});

test('what the reference has no function for stays the learner’s', () => {
  const module = trialModule({ mine: () => 'mine', onTimer: () => 'fired', limit: 3 }, reference) as {
    mine: () => string;
    onTimer: () => string;
    limit: number;
  };
  const calls = new TrialCalls({ own: [] });
  takeInHand(calls);
  expect([module.mine(), module.onTimer(), module.limit]).toEqual(['mine', 'fired', 3]);
  // A handler is told of: what it does, nobody else can have done.
  expect(calls.take()).toEqual([{ function: 'onTimer', isOwn: true }]);
});
