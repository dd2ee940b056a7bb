import { expect, test } from 'vitest';
import { raftRules } from '../../protocols/raft/rules.ts';
import { bindTo } from '../../testing/harness/fake-binding.ts';
import { allReferenceParts } from '../../testing/harness/reference-parts.ts';
import type { Context } from '../node/node.ts';
import { countIteration } from './step-limits.ts';

async function scanAfterWrite(_state: object, ctx: Context): Promise<boolean> {
  await ctx.persist();
  for (let i = 1; i <= 100; i++) countIteration(i, 1, 10);
  return true;
}

test.each([
  [{ hasLargeInput: true } as const, 'pass'],
  [{}, 'timeout'],
])('the limit of a call with %j also holds after an await', async (options, verdict) => {
  const { runTest, table } = bindTo(() => ({ ...allReferenceParts.commitment, scanAfterWrite }), import.meta.filename);
  const row = { name: 'scan', state: {}, calls: [{ call: 'scanAfterWrite', ...options }], returns: true, because: '' };
  expect(await runTest(() => table({ rule: raftRules.commitment, rows: [row] }))).toMatchObject({ verdict });
});
