import { expect, test } from 'vitest';
import {
  inSteps,
  persistsBeforeReply,
  plainProblem,
  raftRules,
  wrong,
  type CallOutcome,
  type CheckResult,
  type Row,
  type RowStep,
} from '../../api/suite.ts';
import { logLines } from '../../explain/transcript/event-log.ts';
import { bindTo } from '../../testing/harness/fake-binding.ts';
import { allReferenceParts } from '../../testing/harness/reference-parts.ts';

async function run(fields: Pick<Row, 'calls'> & Partial<Row>) {
  const raiseTerm = (state: { currentTerm: number }, by: number, ctx: { persist(): unknown }) => {
    state.currentTerm += by;
    void ctx.persist();
    return state.currentTerm;
  };
  const { table, runTest } = bindTo(() => ({ ...allReferenceParts.commitment, raiseTerm }), import.meta.filename);
  const row = { name: 'row', because: '', state: { currentTerm: 1 }, ...fields };
  return runTest(() => table({ rule: raftRules.commitment, rows: [row] }));
}

const raise = (by: number) => ({ call: 'raiseTerm', with: by });

test('reports the first wrong step with its kind, details and position', async () => {
  const { failure } = await run(
    inSteps([
      { calls: [raise(1), raise(2)] },
      { calls: [raise(3)], check: () => ({ kind: 'too-high', message: 'too high', details: { term: 7 } }) },
      { calls: [raise(4)], check: () => 'also wrong' },
    ]),
  );
  expect(failure?.got).toBe('call 3 (raiseTerm): too high');
  expect(failure?.rows?.[0]?.mismatch).toEqual({ kind: 'too-high', details: { step: 2, call: 'raiseTerm', term: 7 } });
  expect(logLines(failure?.eventLog)).toContain('3. raiseTerm(3)');
});

test('the example ends with the wrong step, and the event log lists every call', async () => {
  const steps = inSteps([{ calls: [raise(1), raise(2)], check: () => 'wrong' }, { calls: [raise(3)] }]);
  const { failure } = await run(steps);
  expect(failure?.example).toEqual([
    {
      text: 'S1 with currentTerm 1',
      state: { lead: 'S1 with ', fields: [{ name: 'currentTerm', text: 'currentTerm 1' }] },
    },
    { call: 1, text: 'raiseTerm(1)' },
    { call: 2, text: 'raiseTerm(2)' },
  ]);
  expect(logLines(failure?.eventLog).at(-1)).toBe('3. raiseTerm(3)');
  const inWords = await run({ ...steps, shown: ['a follower', '1. two elections', '2. another one'] });
  expect(inWords.failure?.example).toEqual([{ text: 'a follower' }, { text: '1. two elections' }]);
});

test('the example ends with the call that throws', async () => {
  const { failure } = await run({ calls: [raise(1), { call: 'raiseTerm', args: [1] }, raise(2)] });
  expect(failure?.example?.map(({ call }) => call)).toEqual([undefined, 1, 2]);
});

test("uses a step's label, and gives a bare message the kind wrong-step", async () => {
  const { failure } = await run(inSteps([{ calls: [raise(1)], label: 'the election', check: () => 'wrong' }]));
  expect(failure?.rows).toMatchObject([{ got: 'the election: wrong', mismatch: { kind: 'wrong-step' } }]);
});

test('gives each step the state before it, all its effects and the outcomes so far', async () => {
  const seen: unknown[] = [];
  const check: RowStep['check'] = ({ before, result, effects, history }) => {
    const writes = effects.filter(({ kind }) => kind === 'persist').length;
    seen.push([before.currentTerm, before.role, result, writes, history.length]);
    return undefined;
  };
  await run(
    inSteps([
      { calls: [raise(1), raise(2)], check },
      { calls: [{ ...raise(3), sets: { role: 'leader' } }], check },
    ]),
  );
  expect(seen.slice(0, 2)).toEqual([
    [1, 'follower', 4, 2, 2],
    [4, 'leader', 7, 1, 3],
  ]);
});

test('creates the steps of a function anew for each pass', async () => {
  const createSteps = (): RowStep[] => {
    let term = 1;
    return [1, 2].map((by) => ({
      calls: [raise(by)],
      check: ({ result }) => (result === (term += by) ? undefined : 'wrong term'),
    }));
  };
  expect(await run(inSteps(createSteps))).toMatchObject({ verdict: 'pass' });
});

test("runs the row's check before its steps", async () => {
  const { failure } = await run({ ...inSteps([{ calls: [raise(1)], check: () => 'step' }]), check: () => 'row' });
  expect(failure?.got).toBe('row');
});

test.each([
  [['persist', 'answer', 'persist'], undefined],
  [['answer', 'persist'], 'reply-before-write'],
  [['answer'], 'reply-before-write'],
])('persistsBeforeReply with the effects %j reports %s', (kinds, kind) => {
  const outcome = { effects: kinds.map((one) => ({ kind: one })) } as unknown as CallOutcome;
  expect(persistsBeforeReply([outcome])?.kind).toBe(kind);
});

test('a plain problem adds its fact, and otherwise fails as its bare message does', async () => {
  const fact = wrong.state('currentTerm');
  for (const rowOf of [
    (check: () => CheckResult) => ({ calls: [raise(1)], check }),
    (check: () => CheckResult) => inSteps([{ calls: [raise(1)], check }]),
  ]) {
    const bare = await run(rowOf(() => 'too high'));
    const stated = await run(rowOf(() => plainProblem('too high', fact)));
    expect(stated.failure?.rows).toEqual(bare.failure?.rows);
    expect(stated.failure?.wrong).toEqual(fact);
  }
});
