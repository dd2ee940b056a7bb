import { mkdtemp, realpath, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { optionsByMode } from '../../../authoring/grading-modes.ts';
import type { GradedVariant, Variant } from '../../../authoring/variant.ts';
import { exitCodes, type ExitCode } from '../../../results/exit-code.ts';
import type { Task } from '../../../results/model.ts';
import { UsageError } from '../../../support/usage-error.ts';
import { resolveTasksOrEverything } from '../../actions/resolve-tasks.ts';
import { runWithStatus } from '../../actions/run-with-status.ts';
import { devTasksArgument, suiteOptions } from '../../options.ts';
import type { AddCommand, Session } from '../../session.ts';

/** Chooses a task's variants, and stores how they fare. */
interface Recorder {
  readonly variantsOf: (root: string, task: Task, folder: string) => Promise<readonly Variant[]>;
  readonly write: (root: string, task: string, graded: readonly GradedVariant[]) => Promise<string>;
  readonly subject: 'checkpoints' | 'mutants';
  readonly whyEmpty: string;
}

/**
 * `grade dev outcomes`: records how each checkpoint fares in the next step, to recognize planned failures. With
 * `--mutants`, it records how each mutant fails, to confirm mistakes.
 */
export const addDevOutcomes: AddCommand = (yargs, session, finish) =>
  yargs.command(
    'outcomes [tasks..]',
    "Record which of the next step's examples each checkpoint passes and fails",
    (command) =>
      command
        .positional('tasks', devTasksArgument)
        .option('mutants', { type: 'boolean', describe: 'Record which examples each mutant fails instead' })
        .example([['$0 dev outcomes task-03', 'Record them again after a change to its tests or checkpoints']]),
    async (args) => {
      const tasks = await resolveTasksOrEverything(session, args.tasks.map(String));
      const folder = await mkdtemp(join(await realpath(tmpdir()), 'outcomes-'));
      try {
        finish(await recordOutcomes(session, tasks, folder, await loadRecorder(args.mutants === true)));
      } finally {
        await rm(folder, { recursive: true, force: true, maxRetries: 3 });
      }
    },
  );

/** Imports on demand, because these modules load the compiler. */
async function loadRecorder(isForMutants: boolean): Promise<Recorder> {
  if (isForMutants) {
    const { mutantsToRecord, writeMutantOutcomes } = await import('../../../authoring/record-mutants.ts');
    const whyEmpty = 'no task has both unit tests and mutants of its own mistakes';
    return { variantsOf: mutantsToRecord, write: writeMutantOutcomes, subject: 'mutants', whyEmpty };
  }
  const { outcomeVariants, writeOutcomes } = await import('../../../authoring/checkpoints/record-outcomes.ts');
  const whyEmpty = 'no step with a checkpoint extends a function';
  return { variantsOf: outcomeVariants, write: writeOutcomes, subject: 'checkpoints', whyEmpty };
}

async function recordOutcomes(
  session: Session,
  tasks: readonly Task[],
  folder: string,
  { variantsOf, write, subject, whyEmpty }: Recorder,
): Promise<ExitCode> {
  const { root, terminal } = session;
  const { pairVariants } = await import('../../../authoring/diagnose-variants.ts');
  const variants: Variant[] = [];
  for (const task of tasks) variants.push(...(await variantsOf(root, task, folder)));
  if (variants.length === 0) {
    terminal.print([`There is nothing to record: ${whyEmpty}.`]);
    return exitCodes.passed;
  }
  const run = await runWithStatus(
    session,
    variants.map(({ task }) => task),
    optionsByMode(suiteOptions({}), false).verdictsOnly,
  );
  if (run.interrupted) return exitCodes.interrupted;
  const graded = pairVariants(variants, run);
  const broken = run.tasks.find(
    ({ problem, tests }) => problem !== undefined || tests.some(({ verdict }) => verdict === 'grader-error'),
  );
  if (broken || run.graderError !== undefined)
    throw new UsageError(
      `The ${subject} can't be graded, so nothing was written. Run \`npx grade dev check${broken ? ` ${broken.task}` : ''}\`.`,
    );
  for (const { id } of tasks) {
    const own = graded.filter(({ result }) => result.task === id);
    if (own.length > 0) terminal.print([`${await write(root, id, own)}: written`]);
  }
  return exitCodes.passed;
}
