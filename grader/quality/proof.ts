import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { discover } from '../workbook/discover.ts';
import { shortId } from '../workbook/task-id.ts';
import { parseArguments } from './arguments.ts';
import { openMeasurementCache, type MeasurementCache } from './cache.ts';
import { measureCauses } from './causes.ts';
import { BUSY, IDLE, measureDesigns } from './designs.ts';
import { listDiagnoses } from './diagnoses.ts';
import { measureFuzzing } from './fuzz.ts';
import { measureHints } from './hints.ts';
import { classifyMutations, findStaleExemptions } from './exemptions.ts';
import { renderQualityPage } from './page.ts';
import { readProvenance } from './provenance.ts';
import { soakTestScripts, readScriptProgress } from './scripts.ts';
import { benchmarks, measureSpeed } from './speed.ts';
import { measureHumanErrors, measureSuites, type MutationResults } from './suites.ts';
import { recordTallies, type MutationStats, type Tallies, type TaskStats } from './tallies.ts';

/*
 * Measures the quality of suites and hints, runs the benchmarks and writes grader/docs/PROOF.md. Measurements that are
 * not selected keep their stored figures.
 *
 *   npm run proof [-- suites semantic-mutations hints causes designs idle fuzz scripts speed] [task-03 ...] [kernel ...]
 *   npm run proof -- diagnoses task-03 [--seed 7] [--limit 100]
 *   npm run proof -- page
 */

type Measure<T> = (
  root: string,
  task: string,
  cached: MeasurementCache,
  log: (text: string) => void,
) => Promise<T | undefined>;

const PAGE = 'grader/docs/PROOF.md';

async function main(root: string, args: readonly string[]): Promise<void> {
  const { tasks } = await discover(root);
  const ids = tasks.map(({ id }) => id);
  const { parts, chosen, sample } = parseArguments(
    args,
    ids,
    benchmarks.map(({ name }) => name),
  );
  const provenance = readProvenance(root);
  const [cache, lookupOnlyCache] = [
    openMeasurementCache(root, { onlyKnown: false }),
    openMeasurementCache(root, { onlyKnown: true }),
  ];
  const isSelected = (section: string, taskOrBenchmark: string): boolean =>
    parts.includes(section) && (chosen.length === 0 || chosen.includes(taskOrBenchmark));
  const writePage = (tallies: Tallies): void => {
    writeFileSync(join(root, PAGE), renderQualityPage({ tasks: ids, tallies, scripts: readScriptProgress(root) }));
    console.log(`Wrote ${PAGE}.`);
  };
  for (const id of ids)
    if (isSelected('diagnoses', id)) console.log((await listDiagnoses(root, id, sample)).join('\n'));
  if (parts.every((section) => section === 'diagnoses')) return;
  if (parts.every((section) => section === 'page')) return writePage(recordTallies(root, provenance, []));
  /** Measures tasks sequentially, because each measurement uses the whole machine. */
  const measureEachTask = async <T>(section: string, measure: Measure<T>): Promise<readonly (T | undefined)[]> => {
    const measurements: (T | undefined)[] = [];
    for (const { id } of tasks) {
      measurements.push(
        isSelected(section, id)
          ? await measure(root, id, cache, (text) => console.error(text))
          : await measure(root, id, lookupOnlyCache, () => undefined),
      );
    }
    return measurements;
  };

  const suites = await measureEachTask('suites', measureSuites);
  const humanErrors = await measureEachTask('semantic-mutations', measureHumanErrors);
  const hints = await measureEachTask('hints', measureHints);
  const causes = await measureEachTask('causes', measureCauses);
  const designs = await measureEachTask('designs', measureDesigns(BUSY));
  const idle = await measureEachTask('idle', measureDesigns(IDLE));
  const fuzz = await measureEachTask('fuzz', measureFuzzing);
  for (const task of tasks)
    if (isSelected('scripts', task.id)) await soakTestScripts(root, task, provenance, (text) => console.error(text));
  const speed: Record<string, readonly string[]> = {};
  for (const benchmark of benchmarks) {
    const printed = await measureSpeed(root, benchmark, isSelected('speed', benchmark.name) ? cache : lookupOnlyCache);
    if (printed === undefined) continue;
    if (isSelected('speed', benchmark.name)) console.log(`${benchmark.description}:\n${printed}`);
    speed[benchmark.name] = printed.trimEnd().split('\n');
  }
  const classify = (task: string, mutations: MutationResults | undefined): MutationStats | undefined =>
    mutations && { ...mutations, ...classifyMutations(root, task, mutations) };
  const stats = tasks.map(({ id }, i): TaskStats => ({
    id,
    suites: classify(id, suites[i]),
    slips: classify(id, humanErrors[i]),
    hints: hints[i],
    causes: causes[i],
    designs: designs[i],
    idle: idle[i],
    fuzz: fuzz[i],
  }));
  for (const taskStats of stats) if (chosen.includes(taskStats.id)) printSurvivors(root, taskStats);
  writePage(recordTallies(root, provenance, stats, speed));
}

/**
 * Prints the Stryker (`suites`) and semantic (`slips`) mutations that need an author's attention. A gap is a mutation
 * that no test detects; it needs a new test or an exemption in survivors.json.
 */
function printSurvivors(root: string, { id, suites, slips }: TaskStats): void {
  for (const { design, line, at, change } of [...(suites?.gaps ?? []), ...(slips?.gaps ?? [])]) {
    console.log(`${shortId(id)}, ${design}, line ${line}: ${at}\n    ${JSON.stringify({ at, change, why: '' })}`);
  }
  for (const { design, line, change, why } of [...(suites?.disputed ?? []), ...(slips?.disputed ?? [])]) {
    console.log(
      `${shortId(id)}, ${design}, line ${line}: ${change}\n    was killed, but survivors.json exempts it: “${why}” Fix the test or narrow the exemption.`,
    );
  }
  // An exemption may cover either kind of mutation, so finding stale ones needs both results.
  if (!suites || !slips) return;
  for (const exemption of findStaleExemptions(root, id, [...suites.survivors, ...slips.survivors])) {
    console.log(
      `${shortId(id)}: survivors.json has an exemption that matches no surviving mutant: ${JSON.stringify(exemption)}`,
    );
  }
}

try {
  await main(process.cwd(), process.argv.slice(2));
} catch (error) {
  console.error(error instanceof Error ? error.message : error);
  process.exitCode = 1;
}
