import { fileURLToPath } from 'node:url';
import type { Plugin } from 'esbuild';
import { expect, test } from 'vitest';
import { buildArchive } from '../../handout/build-archive.ts';
import { bundleForSite } from '../../../apps/web/build/site/bundle-for-site.ts';
import { sample } from '../../../testing/sample.ts';
import { archiveKey } from '../../../grading/workbook/archive.ts';
import { discover } from '../../../grading/workbook/discover.ts';
import { referenceIn } from '../../../grading/workbook/solutions.ts';
import { inspectCode } from './inspect-code.ts';
import { loadKnownSolutions, solutionNamesByHash } from './known-solutions.ts';

const root = fileURLToPath(new URL('../../../..', import.meta.url));
const tasks = (await discover(root)).tasks;
const archive = await buildArchive(root, [], { solutions: false, publicOnly: true });
const externalHarness: Plugin = {
  name: 'external-harness',
  setup: (build) => build.onResolve({ filter: /^#harness$/ }, () => ({ path: 'harness.js', external: true })),
};

test.each(sample(tasks))('recognizes the minified reference of $id, and no other solution as that', async (task) => {
  const file = referenceIn(root, task.id) ?? '';
  const inHandout = archive.code[archiveKey(root, file)] ?? '';
  const onSite = await Promise.all(
    [{ entryPoints: [file] }, { stdin: { contents: inHandout } }].map(async (input) =>
      Object.values(await bundleForSite({ root, workbook: root }, { ...input, plugins: [externalHarness] })).join(''),
    ),
  );
  const solutions = await loadKnownSolutions(root, task);
  const names = await solutionNamesByHash(solutions);
  const nameOf = (source: string) => names.get(inspectCode(source)?.shapeHash ?? '');
  for (const source of [inHandout, ...onSite]) expect(nameOf(source)).toBe('reference, minified');
  for (const { name, source } of solutions)
    if (name !== 'reference' && source !== undefined) expect(nameOf(source)).toBeUndefined();
});
