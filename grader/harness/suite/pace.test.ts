import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import type { RaftContext } from '../../protocols/raft/parts.ts';
import type { RaftState } from '../../protocols/raft/state.ts';
import { bindTo } from '../../testing/harness/fake-binding.ts';
import type { Call } from './fixture.ts';
import type { Row } from './row.ts';

const rule = { id: 'COMMIT', name: 'Commitment', source: 'Raft §5.3' };
const start: Call = { call: 'start' };
const idle: Call = { call: 'idle' };

function rowOf(commitIndex: number, ...calls: readonly Call[]): Row<RaftState> {
  return { name: `count ${commitIndex}`, because: 'It must.', state: {}, calls, leaves: { commitIndex } };
}

/** Runs a table on a module whose `start` increments `commitIndex` after a sleep in the background. */
async function verdictOf(
  { afterMs, sends = false }: { readonly afterMs: number; readonly sends?: boolean },
  ...rows: readonly Row<RaftState>[]
): Promise<string> {
  const module = {
    idle: () => undefined,
    start: (state: RaftState, ctx: RaftContext): void => {
      if (sends) ctx.send('S2', { type: 'Ask' } as never);
      void ctx.after(afterMs).then(() => state.commitIndex++);
    },
  };
  const bound = bindTo(() => module, fileURLToPath(import.meta.url), { exports: ['start'] });
  return (await bound.runTest(() => bound.table({ rule, rows }))).verdict;
}

test("a watchdog expires only when the row's clock reaches it", async () => {
  const rows = [rowOf(0, start, { ...idle, atMs: 999 }), rowOf(1, start, { ...idle, atMs: 1000 })];
  expect(await verdictOf({ afterMs: 1000 }, ...rows)).toBe('pass');
  expect(await verdictOf({ afterMs: 900 }, ...rows)).toBe('fail');
  expect(await verdictOf({ afterMs: 5000 }, ...rows)).toBe('fail');
});

test.each([5, 5000])('work may be deferred by %i ms', async (afterMs) => {
  expect(await verdictOf({ afterMs }, rowOf(1, start))).toBe('pass');
});

test('a quick retry need not happen, but briefly deferred work does', async () => {
  expect(await verdictOf({ afterMs: 5, sends: true }, rowOf(0, start, idle))).toBe('pass');
  expect(await verdictOf({ afterMs: 5 }, rowOf(0, start, idle))).toBe('fail');
});

test('work that is deferred for long runs if the row lets the time pass', async () => {
  expect(await verdictOf({ afterMs: 5000 }, rowOf(0, { ...start, thenMs: 5000 }))).toBe('fail');
});

test('all rows of a test run at the same pace', async () => {
  expect(await verdictOf({ afterMs: 5000 }, rowOf(0, start), rowOf(1, start))).toBe('fail');
});

test('another server has none of the sleeps', async () => {
  const rows = [rowOf(0, start, { ...idle, atMs: 2000, isOtherServer: true })];
  expect(await verdictOf({ afterMs: 1000 }, ...rows)).toBe('pass');
});
