import { expect, test } from 'vitest';
import type { CallOutcome } from '../../harness/suite/row.ts';
import { wrong } from '../../harness/trace/wrong-fact.ts';
import { checkAcceptor, findAcceptorProblem } from './judges.ts';

const reply = { type: 'accepted', n: 2, slot: 3 } as const;
const expected = { promised: 1, reply, isRepeat: false, leaves: {} };
const effectsOf = (...kinds: readonly string[]) => kinds.map((kind) => ({ kind })) as unknown as CallOutcome['effects'];
const correct = { result: reply, state: { promised: 2 }, effects: effectsOf('persist', 'answer') };

test.each([
  ['no reply', { result: undefined }, wrong.result()],
  ['a wrong field of the reply', { result: { ...reply, slot: 4 } }, wrong.result('slot')],
  ['a reply before the write', { effects: effectsOf('answer', 'persist') }, wrong.disk('accepted', 3)],
  ['a stale promise', { state: { promised: 1 } }, wrong.state('promised')],
])('says what is wrong with %s', (_name, change, fact) => {
  const outcome = { ...correct, ...change };
  expect(findAcceptorProblem(outcome, expected)).toEqual({
    kind: '',
    message: checkAcceptor(outcome, expected),
    wrong: fact,
  });
});
