import { mkdtemp, realpath, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { optionsByMode } from '../../../authoring/grading-modes.ts';
import type { Variant } from '../../../authoring/variant.ts';
import { exitCodes, type ExitCode } from '../../../results/exit-code.ts';
import type { Task } from '../../../results/model.ts';
import { UsageError } from '../../../support/usage-error.ts';
import { resolveTasksOrEverything } from '../../actions/resolve-tasks.ts';
import { runWithStatus } from '../../actions/run-with-status.ts';
import { devTasksArgument, suiteOptions } from '../../options.ts';
import type { AddCommand, Session } from '../../session.ts';

/** `grade dev outcomes`: records how each checkpoint fares in the next step, to recognize planned failures. */
export const addDevOutcomes: AddCommand = (yargs, session, finish) =>
  yargs.command(
    'outcomes [tasks..]',
    "Record which of the next step's examples each checkpoint passes and fails",
    (command) =>
      command
        .positional('tasks', devTasksArgument)
        .example([['$0 dev outcomes task-03', 'Record them again after a change to its tests or checkpoints']]),
    async (args) => {
      const tasks = await resolveTasksOrEverything(session, args.tasks.map(String));
      const folder = await mkdtemp(join(await realpath(tmpdir()), 'outcomes-'));
      try {
        finish(await recordOutcomes(session, tasks, folder));
      } finally {
        await rm(folder, { recursive: true, force: true, maxRetries: 3 });
      }
    },
  );

async function recordOutcomes(session: Session, tasks: readonly Task[], folder: string): Promise<ExitCode> {
  const { root, terminal } = session;
  // Imported on demand because they load the compiler.
  const [{ outcomeVariants, writeOutcomes }, { pairVariants }] = await Promise.all([
    import('../../../authoring/checkpoints/record-outcomes.ts'),
    import('../../../authoring/diagnose-variants.ts'),
  ]);
  const variants: Variant[] = [];
  for (const task of tasks) variants.push(...(await outcomeVariants(root, task, folder)));
  if (variants.length === 0) {
    terminal.print(['There is nothing to record: no step with a checkpoint extends a function.']);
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
      `The checkpoints can't be graded, so nothing was written. Run \`grade dev check${broken ? ` ${broken.task}` : ''}\`.`,
    );
  for (const { id } of tasks) {
    const own = graded.filter(({ result }) => result.task === id);
    if (own.length > 0) terminal.print([`${await writeOutcomes(root, id, own)}: written`]);
  }
  return exitCodes.passed;
}
