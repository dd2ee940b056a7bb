import glob from 'fast-glob';
import { basename, dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { EXEMPTIONS_FILE, findStaleExemptions } from './exemptions.ts';
import { generateMutants, strykerMutationsOfReference } from './generate-mutants.ts';
import { semanticMutations } from './semantic-mutations.ts';

const root = join(import.meta.dirname, '../../..');
const tasks = glob.sync(`solutions/**/${EXEMPTIONS_FILE}`, { cwd: root }).map((path) => basename(dirname(path)));

test.each(tasks)('each exemption of %s matches a generated mutation', async (task) => {
  const mutations = await generateMutants(root, task, [strykerMutationsOfReference, semanticMutations]);
  expect(findStaleExemptions(root, task, mutations)).toEqual([]);
});
