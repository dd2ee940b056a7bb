// `npm run measure` measures the quality of the suites and the diagnosis.
import type { Task } from '../../grading/results/model.ts';
import { discover } from '../../grading/workbook/discover.ts';
import { shortId } from '../../grading/workbook/task-names.ts';
import { printSpeeds } from '../bench/speed.ts';
import { parseArguments, USAGE, STEPS } from './steps.ts';
import { EXEMPTIONS_FILE } from './exemptions.ts';
import { drawSample, sumCounts, type MeasurementContext, type Tally } from './measurement.ts';
import { staleExemptionsOf } from './suites.ts';

async function main(root: string, args: readonly string[]): Promise<void> {
  const { tasks } = await discover(root);
  const { steps, chosen, sample, speed } = parseArguments(
    args,
    tasks.map(({ id }) => id),
  );
  const isSample = chosen.length === 0;
  const selected = tasks.filter(({ id }) => isSample || chosen.includes(id));
  const contextOf = (task: Task): MeasurementContext => ({ root, task, isSample, sample, log: console.error });

  const measurements = Object.entries(STEPS)
    .filter(([step]) => steps.includes(step))
    .flatMap(([, { measures, sampleTasks }]) =>
      Object.entries(measures).map(([name, measure]) => ({ name, measure, sampleTasks })),
    );
  for (const { name, measure, sampleTasks } of measurements) {
    const tallies: Tally[] = [];
    // One task at a time, because each measurement uses the whole machine.
    for (const task of isSample && sampleTasks ? drawSample(selected, sampleTasks, name) : selected) {
      const tally = await measure(contextOf(task));
      printTally(`${shortId(task.id)}, ${name}`, tally);
      tallies.push(tally);
    }
    if (tallies.length > 1) printTally(`Total, ${name}`, { counts: sumCounts(tallies), findings: [] });
  }

  if (!isSample && steps.includes('suites') && steps.includes('semantic-mutations'))
    for (const task of selected) await printStaleExemptions(contextOf(task));

  if (steps.includes('speed') && isSample) await printSpeeds(root, speed);
}

function printTally(label: string, { counts, findings }: Tally): void {
  const figures = Object.entries(counts).map(([name, count]) => `${name} ${count}`);
  console.log([`${label}: ${figures.join(', ')}`, ...findings].join('\n  '));
}

async function printStaleExemptions(context: MeasurementContext): Promise<void> {
  for (const exemption of await staleExemptionsOf(context))
    console.log(
      `${shortId(context.task.id)}: no passing mutation matches this entry of ${EXEMPTIONS_FILE}, so remove it: ${JSON.stringify(exemption)}`,
    );
}

try {
  if (process.argv.includes('--help')) console.log(USAGE);
  else await main(process.cwd(), process.argv.slice(2));
} catch (error) {
  console.error(error instanceof Error ? error.message : error);
  process.exitCode = 1;
}
