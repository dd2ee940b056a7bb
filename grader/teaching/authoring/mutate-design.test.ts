import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { UsageError } from '../../base/usage-error.ts';
import { scratchFolder } from '../../testing/scratch.ts';
import { mutateDesign, mutateDesigns } from './mutate-design.ts';

const TASK = 'task-41-f';
const DESIGN = `solutions/${TASK}/f.ts`;
const MUTANTS = `solutions/${TASK}/ours.mutants.ts`;
const original = 'export function f(a) { const limit = Math.abs(a); return a < limit; }';

const root = scratchFolder();
mkdirSync(join(root, DESIGN, '..'), { recursive: true });
writeFileSync(join(root, DESIGN), original);

const designs = new Map([['reference', join(root, DESIGN)]]);
const mutantOf = (find: string, replace: string) => ({ about: 'a bug', edits: [{ find, replace }] });

test.each([
  ['uses only declared names', 'return a <', 'return limit <='],
  ['says that a name is missing on purpose', 'return a <', 'declare const most: number; return most <'],
])('applies a mutant that %s', async (_, find, replace) => {
  const mutant = mutantOf(find, replace);
  const code = original.replace(find, replace);
  expect(await mutateDesign(root, designs, MUTANTS, mutant)).toEqual({ mutant, code, original });
});

test.each([
  ['quotes a renamed variable', 'a < most', 'a <= most', 'occurs 0 times: a < most'],
  ['uses a renamed variable in its replacement only', 'return a <', 'return most <', 'uses `most`, which is not'],
  ['declares a name that is now taken', 'return a <', 'const limit = 1; return a <', '"limit" has already been'],
])('names the file, the edit and the remedy for a mutant that %s', async (_, find, replace, reason) => {
  const mutated = await mutateDesign(root, designs, MUTANTS, mutantOf(find, replace));
  for (const part of [`${MUTANTS}, in its edit of ${DESIGN}: a bug: `, reason, 'Adapt the mutant'])
    expect(mutated).toHaveProperty('problem', expect.stringContaining(part));
});

test('a stale mutant is an error only if it is wanted and may not be skipped', async () => {
  const mutants = [mutantOf('a <', 'a >'), { ...mutantOf('a <', 'a >'), about: 'stale', design: 'gone' }];
  writeFileSync(join(root, MUTANTS), `export const mutants = ${JSON.stringify(mutants)};`);
  const fitting = [{ mutant: mutants[0] }];
  await expect(mutateDesigns(root, TASK, () => true)).rejects.toThrow(
    new UsageError(`${MUTANTS}: stale: there is no design gone. Correct its \`design\`, or remove the mutant.`),
  );
  expect(await mutateDesigns(root, TASK, () => true, { skipsStale: true })).toMatchObject(fitting);
  expect(await mutateDesigns(root, TASK, ({ design }) => design === undefined)).toMatchObject(fitting);
});
