import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import type { RaftContext } from '../../protocols/raft/parts.ts';
import type { RaftState } from '../../protocols/raft/state.ts';
import { bindTo, type HiddenTestResult } from '../../testing/harness/fake-binding.ts';
import { REPLACE_FUNCTIONS_HOOK, type Callable } from '../cluster/wrap-functions.ts';
import { allReferenceParts } from '../../testing/harness/reference-parts.ts';
import type { LoadedModule } from '../protocol/node-factory.ts';
import type { Row } from './row.ts';

const rule = { id: 'COMMIT', name: 'Commitment', source: 'Raft §5.3' };

/** Runs a row that expects `true` from a function of a part. */
function run(
  part: string,
  make: () => LoadedModule,
  call: string,
  more: Partial<Row> = { state: {} },
): Promise<HiddenTestResult> {
  const bound = bindTo(make, fileURLToPath(import.meta.url), { part, exports: [call] });
  const row: Row = { name: 'a call', because: 'It must.', calls: [{ call }], returns: true, ...more };
  return bound.runTest(() => bound.table({ rule, rows: [row] }));
}

type Use = (call: () => Promise<boolean>, ctx: RaftContext) => unknown;

/** Runs a handler that calls an async `isUpToDate`, in a module that can be wrapped as a compiled one can. */
function runWithAsyncHelper(use: Use): Promise<HiddenTestResult> {
  const make = (): LoadedModule => {
    let isUpToDate: Callable = async () => false;
    return {
      ...allReferenceParts.election,
      isUpToDate,
      onVoteReply: (_state: RaftState, ctx: RaftContext) => use(() => isUpToDate() as Promise<boolean>, ctx),
      [REPLACE_FUNCTIONS_HOOK]: (wrap: (original: Callable, name: string) => Callable) => {
        isUpToDate = wrap(isUpToDate, 'isUpToDate');
      },
    };
  };
  return run('election', make, 'onVoteReply');
}

test.each([
  ['whose result the node needs', 'noop', 'canServeRead', { state: {} }],
  ['that is called without a state', 'commitment', 'anyFunction', {}],
])('a function %s must not return a promise', async (_, part, name, more) => {
  const { failure } = await run(part, () => ({ [name]: async () => true }), name, more);
  expect(failure).toMatchObject({
    summary: `${name} returned a promise, but must not be async.`,
    cause: { function: name },
    asyncFunction: name,
  });
});

test.each<[string, Use]>([
  ['awaited', async (call) => !(await call())],
  ['discarded', (call) => void call() === undefined],
  ['awaited later', (call, ctx) => Promise.all([call(), ctx.persist()]).then(([result]) => !result)],
])('an async helper may be %s', async (_, use) => {
  expect((await runWithAsyncHelper(use)).verdict).toBe('pass');
});

test('a failure names an async helper whose promise was taken for its result', async () => {
  const { failure } = await runWithAsyncHelper((call) => !(call() as unknown));
  expect(failure?.summary).toMatch(/^isUpToDate must not be async: its caller got a promise/);
  expect(failure?.cause?.function).toBe('isUpToDate');
});

test("a failure doesn't name an async helper that was awaited", async () => {
  expect((await runWithAsyncHelper(async (call) => await call())).failure?.summary).toBe('It must.');
});

test.each([
  ['a sleep', (ctx: RaftContext) => ctx.after(5), /^becomeLeader must not be async: it awaits/],
  ['a write', (ctx: RaftContext) => ctx.persist(), /^It must\.$/],
])('a failure after a synchronous handler has waited for %s', async (_, wait, summary) => {
  const becomeLeader = async (_state: RaftState, ctx: RaftContext): Promise<void> => await wait(ctx);
  const { failure } = await run('leader', () => ({ ...allReferenceParts.leader, becomeLeader }), 'becomeLeader');
  expect(failure?.summary).toMatch(summary);
});

test.each([
  [true, undefined],
  [false, 'No handler receives the timer “mine” in this task: wait with ctx.after instead. It must.'],
])('a timer without a handler is named only in a failure (the result is %s)', async (result, summary) => {
  const onEvent = (_state: RaftState, ctx: RaftContext): boolean => {
    ctx.setTimer('mine', 100);
    return result;
  };
  expect((await run('commitment', () => ({ onEvent }), 'onEvent')).failure?.summary).toBe(summary);
});
