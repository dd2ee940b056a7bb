import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import type { Size, SizeTable } from '../../harness/suite/fuzz/sizes.ts';
import type { Task } from '../../grading/results/model.ts';
import { run } from '../../grading/runner/node-runner.ts';
import { toolkitIn } from '../../grading/runner/toolkit.ts';
import { missingPairs, possibleSizes } from '../../testing/harness/missing-pairs.ts';
import { realBundle } from '../../testing/workbook.ts';
import { discover } from '../../grading/workbook/discover.ts';
import { referenceIn } from '../../grading/workbook/solutions.ts';

const root = fileURLToPath(new URL('../../..', import.meta.url));
const { tasks } = await discover(root);
const sizesFileOf = ({ folder }: Task) => join(folder, 'hidden/sizes.ts');

/** Lists the scenarios of a grading, without running them. */
async function gradedScenarios({ own: _own, ...task }: Task): Promise<ReadonlySet<string | undefined>> {
  const submission = referenceIn(root, task.id) ?? '';
  const selectedTests = task.manifest.tests.filter(({ suite }) => suite !== 'exhaustive').map(({ name }) => name);
  const result = await run({
    root,
    tasks: [{ ...task, submission, selectedTests }],
    toolkit: toolkitIn(realBundle()),
    options: { seeds: 0, firstSeed: 1, validatesSuites: true },
  });
  return new Set(result.tasks[0]?.tests.flatMap(({ cases = [] }) => cases.map(({ name }) => name)));
}

test.for(tasks.filter((task) => existsSync(sizesFileOf(task))))(
  'a grading of $id has every pair of its sizes',
  async (task) => {
    const tables = Object.values((await import(sizesFileOf(task))) as Record<string, SizeTable>);
    const graded = await gradedScenarios(task);
    expect(tables).not.toEqual([]);
    for (const table of tables) {
      const sizes = possibleSizes(table);
      const nameOf = (size: Size) => table.scenarioAt(size).name;
      const gradedSizes = sizes.filter((size) => graded.has(nameOf(size)));
      expect(new Set(sizes.map(nameOf)).size, 'distinct names').toBe(sizes.length);
      expect(missingPairs(table, gradedSizes)).toEqual([]);
    }
  },
);
