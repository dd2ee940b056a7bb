import { availableParallelism } from 'node:os';
import { fuzzTask } from '../actions/fuzz-task.ts';
import { resolveTask, withFuzzing } from '../actions/resolve-tasks.ts';
import { JOBS_MAX, runOptions, taskArgument } from '../options.ts';
import type { AddCommand } from '../command-context.ts';
import { requireInteger } from '../../../base/usage-error.ts';
import { suiteOptions } from '../../../grading/pipeline/suite-options.ts';

const SECONDS_DEFAULT = 60;
const SECONDS_MAX = 86_400;

export const addCommand: AddCommand = (yargs, context, finish) =>
  yargs.command(
    'fuzz [task]',
    'Search for bugs with generated clusters and inputs; changes no points',
    (command) =>
      command
        .positional('task', taskArgument)
        .options({
          time: {
            type: 'number',
            requiresArg: true,
            describe: `Seconds to search (default: ${SECONDS_DEFAULT}, or no limit with --seeds)`,
          },
          seed: { ...runOptions.seed, describe: 'First seed (default: random, after the seeds that failed earlier)' },
          seeds: { ...runOptions.seeds, describe: 'Stop after this many cases' },
          jobs: { type: 'number', requiresArg: true, describe: 'Number of processes (default: one per core)' },
        })
        .epilogue(
          "Only this task's file is tested, without a sandbox, so fuzz only code that you trust. A case that " +
            "the reference fails too doesn't count.\n\n" +
            'The search stops at the first failure. To examine it, add --fuzz to hint, replay, debug or play.',
        )
        .example([
          ['$0 fuzz task-08', 'Search for a minute'],
          ['$0 fuzz task-08 --seed 1 --seeds 5000', 'Check the same 5,000 cases every time'],
        ]),
    async ({ task: selector, time, seed, seeds, jobs }) => {
      const hasTimeLimit = time !== undefined || seeds === undefined;
      const settings = {
        ...suiteOptions({ seed, seeds, fresh: seed === undefined }),
        seconds: hasTimeLimit ? requireInteger('--time', time ?? SECONDS_DEFAULT, 1, SECONDS_MAX) : null,
        workers: jobs === undefined ? availableParallelism() : requireInteger('--jobs', jobs, 1, JOBS_MAX),
        retriesFailures: seed === undefined,
      };
      const task = withFuzzing(context, await resolveTask(context, selector, 'npx grade fuzz task-03'));
      finish(await fuzzTask(context, task, settings));
    },
  );
