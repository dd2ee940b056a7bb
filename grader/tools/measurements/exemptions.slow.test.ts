import glob from 'fast-glob';
import { basename, dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { EXEMPTIONS_FILE, findStaleExemptions } from './exemptions.ts';
import { humanErrorMutations } from './semantic-mutations.ts';
import { mutateDesigns, mutateReference, readDesigns } from './suites.ts';

const root = join(import.meta.dirname, '../../..');
const tasks = glob.sync(`solutions/**/${EXEMPTIONS_FILE}`, { cwd: root }).map((path) => basename(dirname(path)));

test.each(tasks)('each exemption of %s matches a generated mutation', async (task) => {
  const mutations = await mutateDesigns(readDesigns(root, task), async (design) => [
    ...(await mutateReference(design)),
    ...humanErrorMutations(design.program),
  ]);
  expect(findStaleExemptions(root, task, mutations)).toEqual([]);
});
