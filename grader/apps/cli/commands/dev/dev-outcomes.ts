import { mkdtemp, realpath, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Variant } from '../../../../teaching/authoring/variant.ts';
import { exitCodes, type ExitCode } from '../../../../grading/results/exit-code.ts';
import type { Task } from '../../../../grading/results/model.ts';
import { UsageError } from '../../../../base/usage-error.ts';
import { gradeForRecord, Interrupted } from '../../../../teaching/authoring/grade-for-record.ts';
import { resolveTasksOrEverything } from '../../actions/resolve-tasks.ts';
import { runnableVariants } from '../../actions/isolation.ts';
import { devTasksArgument } from '../../options.ts';
import type { AddCommand, CommandContext } from '../../command-context.ts';
import { testRunnerOf } from '../../actions/run-tests.ts';

/**
 * `grade dev outcomes`: records how each checkpoint fares in the next step, to recognize planned failures. With
 * `--mutants`, it records how each mutant fails, to recognize mistakes.
 */
export const addDevOutcomes: AddCommand = (yargs, context, finish) =>
  yargs.command(
    'outcomes [tasks..]',
    "Record which of the next step's examples each checkpoint passes and fails",
    (command) =>
      command
        .positional('tasks', devTasksArgument)
        .option('mutants', { type: 'boolean', describe: 'Record how each mutant fails instead' })
        .option('mistake', {
          type: 'string',
          array: true,
          requiresArg: true,
          describe: 'Record only the mutants of these mistakes',
        })
        .example([
          ['$0 dev outcomes task-03', 'Record them again after a change to its tests or checkpoints'],
          ['$0 dev outcomes --mistake L3-HALF', 'Record one mistake again after a change to its mutants'],
        ]),
    async ({ tasks: selectors, mutants, mistake }) => {
      const tasks = await resolveTasksOrEverything(context, selectors.map(String));
      const folder = await mkdtemp(join(await realpath(tmpdir()), 'outcomes-'));
      try {
        const recording = { context, tasks, folder };
        finish(await (mutants || mistake ? recordMistakes(recording, mistake) : recordCheckpoints(recording)));
      } catch (error) {
        if (!(error instanceof Interrupted)) throw error;
        finish(exitCodes.interrupted);
      } finally {
        await rm(folder, { recursive: true, force: true, maxRetries: 3 });
      }
    },
  );

interface Recording {
  readonly context: CommandContext;
  readonly tasks: readonly Task[];
  /** For the variants' files. */
  readonly folder: string;
}

// The authoring modules are imported on demand, because they load the compiler.

async function recordCheckpoints({ context, tasks, folder }: Recording): Promise<ExitCode> {
  const { root, terminal } = context;
  const { outcomeVariants, writeOutcomes } =
    await import('../../../../teaching/authoring/checkpoints/record-outcomes.ts');
  const variants: Variant[] = [];
  for (const task of tasks) variants.push(...(await outcomeVariants(root, task, folder)));
  if (variants.length === 0) return reportNothing(context, 'no step with a checkpoint extends a function');
  const { pairVariants } = await import('../../../../teaching/authoring/diagnose-variants.ts');
  const results = await gradeForRecord(
    testRunnerOf(context),
    'checkpoints',
    variants.map(({ task }) => task),
  );
  for (const [id, graded] of Map.groupBy(pairVariants(variants, results), ({ result }) => result.task))
    terminal.print([`${await writeOutcomes(root, id, graded)}: written`]);
  return exitCodes.passed;
}

async function recordMistakes({ context, tasks, folder }: Recording, ids?: readonly string[]): Promise<ExitCode> {
  const { root, terminal } = context;
  const { mutantsToRecord, recordMutants, writeMutantOutcomes } =
    await import('../../../../teaching/authoring/record-mutants.ts');
  const wanted = ids?.map((id) => id.toUpperCase());
  const variants: Variant[] = [];
  for (const task of tasks) variants.push(...(await mutantsToRecord(root, task, folder, wanted)));
  const missing = wanted?.find((id) => !variants.some(({ planted }) => planted?.mistake === id));
  if (missing !== undefined)
    throw new UsageError(`These tasks have no mistake \`${missing}\` with a mutant. Check its id, or add a mutant.`);
  if (variants.length === 0) return reportNothing(context, 'no task has mutants of its own mistakes');
  // One task at a time, so that an interruption loses little.
  for (const own of Map.groupBy(await runnableVariants(context, variants), ({ task }) => task.id).values()) {
    const recorded = await recordMutants(own, (some) => gradeForRecord(testRunnerOf(context), 'mutants', some));
    const files = await writeMutantOutcomes(root, recorded, ids !== undefined);
    const { describeVariant } = await import('../../../../teaching/authoring/check.ts');
    const survivors = recorded.filter(({ outcome }) => !outcome).map(({ variant }) => describeVariant(variant));
    terminal.print([
      ...files.map((file) => `${file}: written`),
      ...survivors.map((name) => `${name} passes the tests of its step, so it is not recorded.`),
    ]);
  }
  return exitCodes.passed;
}

function reportNothing({ terminal }: CommandContext, why: string): ExitCode {
  terminal.print([`There is nothing to record: ${why}.`]);
  return exitCodes.passed;
}
