import { readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { findFiles } from '../../base/system/find-files.ts';
import { createImportFinder } from '../../grading/cache/find-imports.ts';
import { LEARNER_FILES, OMITTED_COMMANDS, OMITTED_FILES } from './hand-out.ts';

const root = fileURLToPath(new URL('../../..', import.meta.url));

test('each pattern of omitted files still matches some', async () => {
  await expect(findFiles(root, { required: OMITTED_FILES })).resolves.not.toEqual([]);
});

test("a hand-out has every source that the grader's other sources import", async () => {
  const sources = (await findFiles(root, LEARNER_FILES)).filter((path) => /^grader\/.*\.(?:tsx?|js)$/.test(path));
  expect(sources).toContain('grader/apps/cli/cli.ts');
  const present = new Set([...sources, ...OMITTED_COMMANDS]);
  const findImports = createImportFinder(root);
  // Stubs replace the omitted commands.
  const copied = sources.filter((path) => !OMITTED_COMMANDS.includes(path));
  const missing = copied.flatMap((path) =>
    findImports(join(root, path), readFileSync(join(root, path), 'utf8'))
      .map((file) => relative(root, file).replaceAll('\\', '/'))
      .filter((imported) => /\.(?:tsx?|js)$/.test(imported) && !present.has(imported))
      .map((imported) => `${path} imports ${imported}`),
  );
  expect(missing).toEqual([]);
});
