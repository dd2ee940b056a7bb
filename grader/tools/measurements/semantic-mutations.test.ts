import { expect, test } from 'vitest';
import { semanticMutations } from './semantic-mutations.ts';

const program = `export async function onVote(state: State, vote: Vote, ctx: Context): Promise<void> {
  state.votes = [...state.votes, vote.from].sort((a, b) => a - b);
  await ctx.persist();
  if (state.term < vote.term) return;
  while (state.applied < state.committed) state.applied++;
}
`;

const codes = semanticMutations(program).map(({ code }) => code);
const hasMutation = (...lines: readonly string[]): boolean =>
  codes.some((code) => lines.every((line) => code.includes(line)));

test('swaps adjacent statements if one of them awaits or has an effect', () => {
  expect(hasMutation('await ctx.persist();\n  state.votes = [...state.votes')).toBe(true);
  expect(hasMutation('if (state.term < vote.term) return;\n  await ctx.persist();')).toBe(true);
  expect(hasMutation('while (state.applied < state.committed) state.applied++;\n  if (')).toBe(false);
});

test('hoists reads of state, but not writes, above an await or a loop', () => {
  expect(hasMutation('const earlier0 = state.term; await ctx.persist();', 'if (earlier0 < vote.term)')).toBe(true);
  expect(hasMutation('= state.committed; while (state.applied < earlier1) state.applied++;')).toBe(true);
});

test('drops an await, and sorts and compares numbers as strings', () => {
  expect(hasMutation('  (ctx.persist());')).toBe(true);
  expect(hasMutation('vote.from].sort();')).toBe(true);
  expect(hasMutation('String(state.term) < String(vote.term)')).toBe(true);
});

test('inserts an await before a state change in a handler, but not in a helper', () => {
  const helper = 'function onAsk(state, n, ctx) { if (n === state.last) return; note(state.last); state.last = n; }';
  expect(semanticMutations(`export ${helper}`).map(({ code }) => code)).toEqual([
    `export async ${helper.replace('state.last = n', 'await ctx.persist(); $&')}`,
  ]);
  expect(semanticMutations('export function onAsk(state, n, ctx) { adopt(state, n); }')[0]?.code).toContain(
    'await ctx.persist(); adopt(state, n);',
  );
  expect(semanticMutations(helper)).toEqual([]);
  expect(hasMutation('export async function', 'await ctx.persist(); state.votes =')).toBe(true);
});

test('gives each mutation a line, a function and a description, without duplicates', () => {
  expect(semanticMutations(program)).toContainEqual(
    expect.objectContaining({
      line: 4,
      in: 'onVote',
      at: 'if (state.term < vote.term) return;',
      change: 'state.term as it was before the wait',
    }),
  );
  expect(new Set(codes).size).toBe(codes.length);
});

test('generates no mutation where it could have no effect', () => {
  const harmless = `function stepDown(state: State, message: Message, ctx: Context): void {
  void ctx.persist();
  const last = message.index + 1;
  for (const { request } of state.waiting) ctx.reply(last, request);
}
`;
  expect(semanticMutations(harmless)).toEqual([]);
});
