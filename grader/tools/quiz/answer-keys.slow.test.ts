import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { loadMutant } from '../../teaching/authoring/load-mutant.ts';
import { randomFor } from '../../harness/kernel/random.ts';
import { initialSchedule, openManualRun, playRandomSteps } from '../../harness/protocol/manual-run.ts';
import { sample, sampleSize, WIDE_STRIDE } from '../../testing/sample.ts';
import { discover } from '../../grading/workbook/discover.ts';
import { gradeVariants } from '../measurements/grade-variants.ts';
import { applyChange, playChange } from './change-plan.ts';
import { catalogues } from './catalogue/index.ts';

const root = join(import.meta.dirname, '../../..');
const { tasks } = await discover(root);
const cases = catalogues.flatMap((catalogue) => catalogue.changes.map((plan) => [plan.name, plan, catalogue] as const));
const casesThatBreak = (what: string) =>
  sample(
    cases.filter(([, { breaks }]) => breaks === what),
    0,
    WIDE_STRIDE,
  );
const [SEEDS, STEPS_PER_SEED, STALLED_TIMEOUTS] = [sampleSize(200), 200, 300];

describe('the keys of the code changes', () => {
  test.for(casesThatBreak('nothing'))('%s passes all suites of its task', async ([name, plan]) => {
    const { changed } = await applyChange(root, plan);
    const graded = await gradeVariants(root, [{ name, task: plan.task, code: changed }], { children: 1 });
    const results = graded.flatMap(({ tests }) => tests);
    expect(results).not.toEqual([]);
    const failed = results.filter(({ verdict }) => verdict !== 'pass');
    expect(failed.map((result) => `${result.name}: ${result.failure?.summary}`)).toEqual([]);
  });

  test.for(casesThatBreak('liveness'))(
    '%s stays stuck, and is safe in random runs',
    async ([name, plan, catalogue]) => {
      const part = tasks.find(({ id }) => id === plan.task)?.manifest.part ?? '';
      const open = await loadMutant(root, part, (await applyChange(root, plan)).changed);
      const script = await playChange(catalogue, plan, open);
      await script.runWithoutFaults(STALLED_TIMEOUTS);
      expect(script.describeStall()).toBeDefined();

      const runSetup = { servers: plan.setup?.servers ?? catalogue.setup.servers };
      for (let seed = 1; seed <= SEEDS; seed++) {
        const run = await openManualRun(part, open, runSetup);
        await run.play(initialSchedule(part, runSetup));
        await playRandomSteps(run, randomFor(seed, name), STEPS_PER_SEED);
        run.close();
        expect([run.run.broken, run.run.error], `seed ${seed}`).toEqual([undefined, undefined]);
      }
    },
  );
});
