import { UsageError } from '../../../base/usage-error.ts';
import { resolveDocuments } from '../actions/documents.ts';
import { gradeTasks } from '../actions/grade-tasks.ts';
import { showMap } from './map.ts';
import { formatOptions, pageOptions, runOptions, tasksArgument } from '../options.ts';
import type { AddCommand } from '../command-context.ts';

export const addCommand: AddCommand = (yargs, context, finish) =>
  yargs.command(
    '$0 [tasks..]',
    'Grade tasks, or show your progress if none are given',
    (command) =>
      command
        // `helpHeaderLines` replaces the usage. yargs' type declarations lack this form.
        .usage(null as never)
        .positional('tasks', tasksArgument)
        .options(runOptions)
        .option('details', {
          type: 'boolean',
          describe: 'Show every failing test in full instead of a one-screen summary',
        })
        .option('reference', {
          type: 'boolean',
          describe: 'Grade the reference solutions instead of your files, and save nothing',
        })
        .option('cache', {
          type: 'boolean',
          describe: 'Reuse the results of unchanged tasks (default); --no-cache runs them again',
        })
        .option('submission', {
          type: 'string',
          requiresArg: true,
          describe: "With --isolated: find the tasks' files in this folder, and save nothing",
        })
        .options(formatOptions)
        .option('public-feedback', {
          type: 'boolean',
          describe:
            'On Gradescope, show only the public tests until grades are published (default); --no-public-feedback shows all',
        })
        .options(pageOptions)
        .example([
          ['$0', 'Show your progress and the next task'],
          ['$0 task-03', 'Grade one task (also: its number, its name, or . in its folder)'],
          ['$0 all --json', 'Grade all tasks and print JSON'],
          ['$0 all --reference', 'Check that every reference solution passes'],
          ['$0 task-03 --html', 'Also write .grade/report.html'],
          [
            '$0 task-03 --format gradescope --out results.json',
            'Write a grade for a course platform; exits with 0 even if tests fail',
          ],
          ['$0 task-03 --seed 7341 --seeds 1', 'Rerun one seed'],
          ['$0 task-03 --fresh --seeds 500', 'Test more thoroughly, with 500 new seeds'],
        ]),
    async (args) => {
      const tasks = args.tasks.map(String);
      if (tasks.length > 0) return finish(await gradeTasks(context, { ...args, tasks }));
      if (args.reference) throw new UsageError('Name the tasks to check, as in: npx grade all --reference');
      if (args.submission !== undefined)
        throw new UsageError('Name the tasks to grade, as in: npx grade task-03 --isolated --submission upload');
      if (resolveDocuments(context, args).length > 0) {
        throw new UsageError(
          'No tasks were given for the report. Name some, as in `npx grade all --html`, or run `npx grade report` for the last results.',
        );
      }
      finish(await showMap(context));
    },
  );
