import { readFileSync } from 'node:fs';
import { mkdtempDisposable } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { readMutantFiles } from '../../teaching/authoring/mutant-files.ts';
import { buildVariants } from '../../teaching/authoring/variants.ts';
import { loadMistakes } from '../../grading/diagnosis/load-mistakes.ts';
import { hitCountsIn, type HitCount } from '../../harness/suite/reach.ts';
import { isFailed } from '../../grading/results/lesson-steps.ts';
import type { ManifestTest, Task, TaskResult } from '../../grading/results/model.ts';
import type { Variant } from '../../testing/harness/variants.ts';
import { simulatedTestNames } from '../../grading/workbook/manifest.ts';
import { correctDesigns } from './designs.ts';
import { gradeVariants, type Graded } from './grade-variants.ts';
import type { MeasurementContext, Tally } from './measurement.ts';
import { readRealBugs } from './real-bugs.ts';

/** One scenario of one test, and its runs on some code. */
interface ScenarioHits extends HitCount {
  readonly test: string;
  readonly scenario: string;
}

/** A bug that no table, sample or exploration finds in time, and the scenarios that do so in the earliest step. */
interface BugHits {
  readonly bug: string;
  readonly scenarios: readonly ScenarioHits[];
}

/** Lists what each scenario costs with the reference, and the mutants and real bugs that it finds. */
export async function measureHits({ root, task }: MeasurementContext): Promise<Tally> {
  const bugs = [...(await readMutantVariants(root, task)), ...(await readRealBugs(root, task.id)).bugs];
  const [costs, hits] = [await countCosts(root, task), await countHits(root, task, bugs)];
  const missed = hits.filter(({ scenarios }) => scenarios.length === 0);
  return {
    counts: { bugs: bugs.length, missed: missed.length, events: costs.reduce((sum, { events }) => sum + events, 0) },
    findings: [...costs.map((cost) => describeScenario(cost, hits)), ...missed.map(({ bug }) => `missed: ${bug}`)],
  };
}

function describeScenario({ test, scenario, runs, events }: ScenarioHits, hits: readonly BugHits[]): string {
  const found = hits.filter(({ scenarios }) => scenarios.some((one) => one.test === test && one.scenario === scenario));
  const own = found.filter(({ scenarios }) => scenarios.length === 1).map(({ bug }) => bug);
  const alone = own.length > 0 ? `; no other finds ${own.join('; ')}` : '';
  return `${test}, “${scenario}”: ${events} events in ${runs} runs; bugs found: ${found.length}${alone}`;
}

async function countCosts(root: string, task: Task): Promise<readonly ScenarioHits[]> {
  const selectedTests = simulatedTestNames(task.manifest);
  const reference = correctDesigns(root, task.id)
    .slice(0, 1)
    .map((design) => ({ ...design, selectedTests }));
  return (await gradeVariants(root, reference, { countsHits: true })).flatMap(scenariosIn);
}

/** Simulations are slow, so they run only for the steps before the first that fails without them. */
async function countHits(root: string, task: Task, bugs: readonly Variant[]): Promise<readonly BugHits[]> {
  const simulated = simulatedTestNames(task.manifest);
  const select = (bug: Variant, isWanted: (test: ManifestTest) => boolean): Variant[] => {
    const tests = task.manifest.tests.filter(
      (test) => isWanted(test) && (bug.selectedTests?.includes(test.name) ?? true),
    );
    return tests.length > 0 ? [{ ...bug, selectedTests: tests.map(({ name }) => name) }] : [];
  };
  const failedSteps = new Map<string, number>();
  const grade = async (variants: readonly Variant[], countsHits?: true): Promise<readonly Graded[]> => {
    const options = { withoutReport: true, withoutCauses: true, withoutShrinking: true } as const;
    const mode = countsHits ? { countsHits } : ({ untilFailure: true } as const);
    const results = await gradeVariants(root, variants, { ...options, ...mode });
    for (const { variant, tests, problem } of results) {
      const steps = problem ? [0] : tests.filter(isFailed).map(({ step = 0 }) => step);
      if (steps.length > 0) failedSteps.set(variant.name, Math.min(...steps));
    }
    return results;
  };
  const isOpen = ({ name }: Variant, step = 0): boolean => step < (failedSteps.get(name) ?? Infinity);
  await grade(bugs.flatMap((bug) => select(bug, ({ suite }) => suite === 'unit')));
  const hits = new Map<string, readonly ScenarioHits[]>();
  for (const step of [...new Set(task.manifest.tests.map((test) => test.step))].sort((a = 0, b = 0) => a - b)) {
    const open = bugs.filter((bug) => isOpen(bug, step) && !hits.has(bug.name));
    const variants = open.flatMap((bug) => select(bug, (test) => test.step === step && simulated.includes(test.name)));
    for (const { variant, ...result } of await grade(variants, true)) {
      const scenarios = scenariosIn(result).filter((one) => one.hits > 0);
      if (isOpen(variant, step) && scenarios.length > 0) hits.set(variant.name, scenarios);
    }
  }
  const isMissed = (bug: Variant): boolean => !hits.has(bug.name) && !failedSteps.has(bug.name);
  await grade(bugs.filter(isMissed).flatMap((bug) => select(bug, ({ suite }) => suite === 'exhaustive')));
  return bugs
    .filter((bug) => hits.has(bug.name) || isMissed(bug))
    .map(({ name }) => ({ bug: name, scenarios: hits.get(name) ?? [] }));
}

function scenariosIn({ tests }: TaskResult): readonly ScenarioHits[] {
  return tests.flatMap(({ name, reach = {} }) =>
    [...hitCountsIn(reach)].map(([scenario, count]) => ({ test: name, scenario, ...count })),
  );
}

/** Builds the mutants as `grade dev check` does. Each runs only the tests that must find it. */
async function readMutantVariants(root: string, task: Task): Promise<readonly Variant[]> {
  await using folder = await mkdtempDisposable(join(tmpdir(), 'hits-'));
  const files = await readMutantFiles(root, task.id);
  const { variants } = await buildVariants(root, task, files, folder.path, { mistakes: await loadMistakes(root) });
  return variants
    .filter(({ kind }) => kind === 'mutant' || kind === 'unnamed-mutant')
    .map(({ planted, about, design, step, killedBy, task: { submission } }, i) => ({
      name: `${planted?.mistake ?? about} in ${design} (${i + 1})`,
      task: task.id,
      code: readFileSync(submission, 'utf8'),
      selectedTests:
        killedBy ??
        task.manifest.tests.filter((test) => step === undefined || test.step === step).map(({ name }) => name),
    }));
}
