import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Task } from '../../results/model.ts';
import { discover } from '../../workbook/discover.ts';
import { shortId } from '../../workbook/task-id.ts';
import { LISTINGS, parseArguments, type Step } from './arguments.ts';
import { listDiagnoses } from './diagnoses.ts';
import { findStaleExemptions } from './exemptions.ts';
import { findLateFailures } from './late-failures.ts';
import { drawSample, type MeasurementContext, type Tally } from './measurement.ts';
import { measurements, type Measurement } from './measurements.ts';
import { QUALITY_PAGE, renderQualityPage } from './page.ts';
import { readProvenance } from './provenance.ts';
import { benchmarks, measureSpeed } from './speed.ts';
import { gradeSemanticMutations, gradeStrykerMutations } from './suites.ts';
import { readTallies, recordTallies, sumTallies } from './tallies.ts';

/*
 * Measures the quality of the suites and the diagnosis.
 *
 *   npm run proof [-- suites hints ...]     measures seeded samples of all tasks, and rewrites PROOF.md
 *   npm run proof -- suites task-03         measures the named tasks in depth, and only prints the result
 *   npm run proof -- speed kernel           prints a benchmark
 *   npm run proof -- diagnoses task-03 [--seed 7] [--limit 100]
 *   npm run proof -- late-failures [task-03] [--seed 7] [--limit 100]
 *   npm run proof -- page
 */

async function main(root: string, args: readonly string[]): Promise<void> {
  const { tasks } = await discover(root);
  const { steps, chosen, sample } = parseArguments(
    args,
    tasks.map(({ id }) => id),
    benchmarks.map(({ name }) => name),
  );
  const isSample = chosen.length === 0;
  const selected = tasks.filter(({ id }) => isSample || chosen.includes(id));
  const provenance = readProvenance(root);
  const contextOf = (task: Task): MeasurementContext => ({ root, task, isSample, log: console.error });

  if (steps.includes('diagnoses'))
    for (const { id } of selected) console.log((await listDiagnoses(root, id, sample)).join('\n'));
  if (steps.includes('late-failures'))
    for (const task of selected) printTally(shortId(task.id), await findLateFailures(root, task, sample));

  for (const [name, { step, sampleTasks, measure }] of Object.entries<Measurement>(measurements)) {
    if (!steps.includes(step) || selected.length === 0) continue;
    const byTask = new Map<string, Tally>();
    // One task at a time, because each measurement uses the whole machine.
    for (const task of isSample && sampleTasks ? drawSample(selected, sampleTasks, name) : selected) {
      const tally = await measure(contextOf(task));
      printTally(`${shortId(task.id)}, ${name}`, tally);
      byTask.set(task.id, tally);
    }
    if (isSample) recordTallies(root, { [name]: { ...sumTallies(byTask), ...provenance } });
  }

  // An exemption may cover either kind of mutation, so finding stale ones needs all survivors of both.
  const mutationSteps: readonly Step[] = ['suites', 'semantic-mutations'];
  if (!isSample && mutationSteps.every((step) => steps.includes(step)))
    for (const task of selected) await printStaleExemptions(contextOf(task));

  if (steps.includes('speed')) {
    const selectedBenchmarks = isSample
      ? benchmarks.slice(0, 1)
      : benchmarks.filter(({ name }) => chosen.includes(name));
    for (const benchmark of selectedBenchmarks) {
      const output = await measureSpeed(root, benchmark);
      console.log(`${benchmark.description}:\n${output}`);
      if (isSample) recordTallies(root, { speed: { lines: output.trimEnd().split('\n'), ...provenance } });
    }
  }

  if (!isSample || steps.every((step) => LISTINGS.some((listing) => listing === step))) return;
  writeFileSync(join(root, QUALITY_PAGE), renderQualityPage(readTallies(root)));
  console.log(`Wrote ${QUALITY_PAGE}.`);
}

function printTally(label: string, { counts, findings }: Tally): void {
  const figures = Object.entries(counts).map(([name, count]) => `${name} ${count}`);
  console.log([`${label}: ${figures.join(', ')}`, ...findings].join('\n  '));
}

async function printStaleExemptions(context: MeasurementContext): Promise<void> {
  const { root, task } = context;
  const results = [await gradeStrykerMutations(context), await gradeSemanticMutations(context)];
  const survivors = results.flatMap((result) => result.survivors);
  for (const exemption of findStaleExemptions(root, task.id, survivors))
    console.log(`${shortId(task.id)}: no survivor matches this entry of survivors.json: ${JSON.stringify(exemption)}`);
}

try {
  await main(process.cwd(), process.argv.slice(2));
} catch (error) {
  console.error(error instanceof Error ? error.message : error);
  process.exitCode = 1;
}
