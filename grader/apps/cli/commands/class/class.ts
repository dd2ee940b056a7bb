import { classOptions, outputOptions } from './class-options.ts';
import type { AddCommand } from '../../command-context.ts';
import { UsageError } from '../../../../base/usage-error.ts';

// The handlers are imported on demand: they load the TypeScript parser.

/** Node.js can be built without `Temporal`, which deadlines and submission times need. */
function requireTemporal(): void {
  if (!('Temporal' in globalThis))
    throw new UsageError(
      'This build of Node.js lacks Temporal, which grading a class needs. Install Node.js from https://nodejs.org.',
    );
}

export const addCommand: AddCommand = (yargs, context, finish) =>
  yargs.command('class', "Grade a class's submissions in a sandbox", (command) => {
    addClassMerge(command, context, finish);
    return command.command(
      '$0 <folder>',
      'Grade every submission in a folder downloaded from your course platform',
      (grade) =>
        grade
          .positional('folder', {
            type: 'string',
            demandOption: true,
            describe: 'Folder of submissions (not modified)',
          })
          .options(classOptions)
          .group(['out', 'tasks', 'format', 'take-best'], 'The assignment:')
          .group(['people', 'teams', 'column'], 'The roster:')
          .group(['due', 'zone', 'late-penalty', 'grace', 'all-late'], 'The deadline:')
          .group(['only', 'choose', 'accept-time', 'mark', 'reason', 'settings'], 'One submission, and appeals:')
          .group(['shard', 'seeds', 'seed', 'unsafe'], 'Running the tests:')
          .example([
            ['$0 class submissions --out results', 'Grade all submissions; run it again to resume'],
            ['$0 class submissions --out results --tasks 3,4', 'Grade two tasks'],
            ['$0 class submissions --out results --people class.csv --due 2026-12-20', 'Apply a roster and a deadline'],
            ['$0 class submissions --out results --late-penalty 10%', 'Grade late work too, for 10% less per day'],
            ['$0 class submissions --out results --only ada --due 2026-12-23', 'Give one student an extension'],
            ['$0 class submissions --out results --only ada --mark 15 --reason "Oral exam"', 'Set one mark by hand'],
            ['$0 class submissions --out results --take-best', 'Settle conflicts between versions of a file'],
            [
              '$0 class submissions --out appeal --only ada --settings results',
              'Regrade one submission with the original settings',
            ],
          ])
          .epilogue(
            [
              'Later runs keep the tasks, seeds, roster, column, deadline, penalty, chosen versions and marks set by hand. To remove a setting, give `none` to --people, --due, --late-penalty, --grace or --choose, or add --no-teams, --no-all-late or --no-take-best.',
              'Exit codes: 0 if every submission has a result or a mark set by hand, even if marks are held; 2 for bad input; 3 if the grader or the disk failed, or a reference solution fails a test; 130 after Ctrl-C.',
            ].join('\n\n'),
          ),
      async (args) => {
        requireTemporal();
        finish(await (await import('./class-grade.ts')).gradeSubmissions(context, args));
      },
    );
  });

const addClassMerge: AddCommand = (yargs, context, finish) =>
  yargs.command(
    'merge <parts..>',
    'Combine results that were graded with --shard',
    (command) =>
      command
        .positional('parts', {
          type: 'string',
          array: true,
          demandOption: true,
          describe: 'Results folders of the shards',
        })
        .options(outputOptions)
        .example('$0 class merge part-1 part-2 --out results', 'Combine two shards'),
    async ({ parts, out, format }) => {
      requireTemporal();
      finish(await (await import('./class-merge.ts')).mergeClassResults(context, parts, out, format));
    },
  );
