import { expect, test } from 'vitest';
import { slipsOf } from './slips.ts';

const program = `export async function onVote(state: State, vote: Vote, ctx: Context): Promise<void> {
  state.votes = [...state.votes, vote.from].sort((a, b) => a - b);
  await ctx.persist();
  if (state.term < vote.term) return;
  while (state.applied < state.committed) state.applied++;
}
`;

const codes = slipsOf(program).map(({ code }) => code);
const has = (...lines: readonly string[]): boolean => codes.some((code) => lines.every((line) => code.includes(line)));

test('two lines change places where one of them waits or acts', () => {
  expect(has('await ctx.persist();\n  state.votes = [...state.votes')).toBe(true);
  expect(has('if (state.term < vote.term) return;\n  await ctx.persist();')).toBe(true);
  expect(has('while (state.applied < state.committed) state.applied++;\n  if (')).toBe(false);
});

test('a field is read before a wait or a loop, and used after it; what is written there is not', () => {
  expect(has('const earlier0 = state.term; await ctx.persist();', 'if (earlier0 < vote.term)')).toBe(true);
  expect(has('= state.committed; while (state.applied < earlier1) state.applied++;')).toBe(true);
});

test('waits are forgotten, numbers are sorted and compared as text', () => {
  expect(has('  (ctx.persist());')).toBe(true);
  expect(has('vote.from].sort();')).toBe(true);
  expect(has('String(state.term) < String(vote.term)')).toBe(true);
});

test('a handler waits between its check and its change, and becomes async for that; a helper does not', () => {
  const helper = 'function onAsk(state, n, ctx) { if (n === state.last) return; note(state.last); state.last = n; }';
  expect(slipsOf(`export ${helper}`).map(({ code }) => code)).toEqual([
    `export async ${helper.replace('state.last = n', 'await ctx.persist(); $&')}`,
  ]);
  expect(slipsOf('export function onAsk(state, n, ctx) { adopt(state, n); }')[0]?.code).toContain(
    'await ctx.persist(); adopt(state, n);',
  );
  expect(slipsOf(helper)).toEqual([]);
  expect(has('export async function', 'await ctx.persist(); state.votes =')).toBe(true);
});

test('each slip is told by its line, its function and what it is', () => {
  expect(slipsOf(program)).toContainEqual(
    expect.objectContaining({
      line: 4,
      in: 'onVote',
      at: 'if (state.term < vote.term) return;',
      change: 'state.term as it was before the wait',
    }),
  );
  expect(new Set(codes).size).toBe(codes.length);
});

test('no slip is planted where it could change nothing', () => {
  const harmless = `function stepDown(state: State, message: Message, ctx: Context): void {
  void ctx.persist();
  const last = message.index + 1;
  for (const { request } of state.waiting) ctx.reply(last, request);
}
`;
  expect(slipsOf(harmless)).toEqual([]);
});
