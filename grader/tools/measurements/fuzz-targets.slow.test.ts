import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { searchForFailure } from '../../grading/runner/fuzz.ts';
import { toolkitIn } from '../../grading/runner/toolkit.ts';
import { realBundle } from '../../testing/workbook.ts';
import { discover } from '../../grading/workbook/discover.ts';
import { withFuzzTest } from '../../grading/workbook/fuzz-targets.ts';
import { referenceIn } from '../../grading/workbook/solutions.ts';
import { sampleSize, WIDE_STRIDE } from '../../testing/sample.ts';

/** whole-raft's cases have up to five runs each, and take about a minute in all on an idle machine. */
const caseCountOf = (id: string) => (id === 'whole-raft' ? 150 : 300);
/** `.ci/run all` sets a new seed each time. */
const FIRST_SEED = Number(process.env['FUZZ_SEED'] ?? 10_000);
const TIMEOUT_MS = 10 * 60 * 1000;

const root = fileURLToPath(new URL('../../..', import.meta.url));
const { tasks } = await discover(root);

test.for(tasks)(
  'the reference of $id passes its fuzz targets, and no case is discarded',
  { timeout: TIMEOUT_MS },
  async (task) => {
    const { result } = await searchForFailure({
      root,
      toolkit: toolkitIn(realBundle()),
      task: withFuzzTest({ ...task, submission: referenceIn(root, task.id) ?? '' }),
      workers: 1,
      firstSeed: FIRST_SEED,
      seeds: sampleSize(caseCountOf(task.id), WIDE_STRIDE),
      savedSeeds: [],
    });
    const { verdict, failure, suiteFaults } = result.tasks[0]?.tests.at(-1) ?? {};
    expect({ verdict, failure, suiteFaults }).toEqual({ verdict: 'pass' });
  },
);
