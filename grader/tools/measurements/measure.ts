// `npm run measure` measures the quality of the suites and the diagnosis.
import type { Task } from '../../grading/results/model.ts';
import { discover } from '../../grading/workbook/discover.ts';
import { shortId } from '../../grading/workbook/task-id.ts';
import { printCommandCosts } from '../bench/commands.ts';
import { parseArguments, USAGE, type Step } from './arguments.ts';
import { listDiagnoses } from './diagnoses.ts';
import { EXEMPTIONS_FILE, findStaleExemptions } from './exemptions.ts';
import { findLateFailures } from './late-failures.ts';
import { drawSample, sumCounts, type MeasurementContext, type Tally } from './measurement.ts';
import { measurements } from './measurements.ts';
import { gradeSemanticMutations, gradeStrykerMutations } from './suites.ts';

async function main(root: string, args: readonly string[]): Promise<void> {
  const { tasks } = await discover(root);
  const { steps, chosen, sample } = parseArguments(
    args,
    tasks.map(({ id }) => id),
  );
  const isSample = chosen.length === 0;
  const selected = tasks.filter(({ id }) => isSample || chosen.includes(id));
  const contextOf = (task: Task): MeasurementContext => ({ root, task, isSample, log: console.error });

  if (steps.includes('diagnoses'))
    for (const { id } of selected) console.log((await listDiagnoses(root, id, sample)).join('\n'));
  if (steps.includes('late-failures'))
    for (const task of selected) printTally(shortId(task.id), await findLateFailures(root, task, sample));

  for (const [name, { step, sampleTasks, measure }] of Object.entries(measurements)) {
    if (!steps.includes(step)) continue;
    const tallies: Tally[] = [];
    // One task at a time, because each measurement uses the whole machine.
    for (const task of isSample && sampleTasks ? drawSample(selected, sampleTasks, name) : selected) {
      const tally = await measure(contextOf(task));
      printTally(`${shortId(task.id)}, ${name}`, tally);
      tallies.push(tally);
    }
    if (tallies.length > 1) printTally(`Total, ${name}`, { counts: sumCounts(tallies), findings: [] });
  }

  // An exemption may cover either kind of mutation, so finding stale ones needs all survivors of both.
  const mutationSteps: readonly Step[] = ['suites', 'semantic-mutations'];
  if (!isSample && mutationSteps.every((step) => steps.includes(step)))
    for (const task of selected) await printStaleExemptions(contextOf(task));

  if (steps.includes('speed') && isSample) await printCommandCosts();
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
    console.log(
      `${shortId(task.id)}: no passing mutation matches this entry of ${EXEMPTIONS_FILE}, so remove it: ${JSON.stringify(exemption)}`,
    );
}

try {
  if (process.argv.includes('--help')) console.log(USAGE);
  else await main(process.cwd(), process.argv.slice(2));
} catch (error) {
  console.error(error instanceof Error ? error.message : error);
  process.exitCode = 1;
}
