import { UsageError } from '../../../../base/usage-error.ts';
import type { AddCommand } from '../../command-context.ts';
import { runOptions } from '../../options.ts';

/** Options shared by `grade class` and `grade class merge`. */
export const outputOptions = {
  out: {
    type: 'string',
    requiresArg: true,
    demandOption: true,
    describe: 'Output folder of one assignment; reuse it to resume or correct',
  },
  format: {
    type: 'string',
    requiresArg: true,
    describe: "Additional formats for each submission's result, such as gradescope,junit (not classroom50)",
  },
} as const;

const { seeds, seed, unsafe } = runOptions;

export const classOptions = {
  ...outputOptions,
  tasks: {
    type: 'string',
    requiresArg: true,
    describe:
      'The tasks that make up a full mark, such as 3,4 or all,membership (first run: the numbered tasks that anybody has begun)',
  },
  weights: {
    type: 'string',
    requiresArg: true,
    describe: 'The points that each assigned task is worth, such as 3=30,4=10',
  },
  'omit-test': {
    type: 'string',
    requiresArg: true,
    describe: 'Leave out a test, given by a part of its name; each use adds to the earlier ones',
  },
  people: {
    type: 'string',
    requiresArg: true,
    describe: 'The roster as CSV; a Canvas gradebook or Moodle worksheet is written back with the marks',
  },
  teams: { type: 'boolean', describe: "A student's submission counts for their whole group on the roster" },
  column: {
    type: 'string',
    requiresArg: true,
    describe: 'The assignment to fill in, if the Canvas gradebook has several',
  },
  due: {
    type: 'string',
    requiresArg: true,
    describe:
      'The deadline, such as 2026-12-20, "2026-12-20 18:00 Europe/Berlin" or 2026-12-20T18:00-05:00. Late work is left out, unless you give --late-penalty',
  },
  zone: {
    type: 'string',
    requiresArg: true,
    describe: 'Time zone for times without one; defaults to the zone of --due',
  },
  'late-penalty': {
    type: 'string',
    requiresArg: true,
    describe: 'Grade late work too, and deduct this much per started day, such as 10%',
  },
  grace: {
    type: 'string',
    requiresArg: true,
    describe: 'Work is still punctual this long after the deadline or an extension, such as 15m or 2h',
  },
  'all-late': {
    type: 'boolean',
    describe: "Give all files of a late submission the roster's time, instead of holding the mark if there are several",
  },
  only: {
    type: 'string',
    requiresArg: true,
    describe: "Grade one submission, given by its name in scores.csv or an author's full name, id, login or email",
  },
  'take-best': {
    type: 'boolean',
    describe: 'Count the best version of a file whose versions have no known order, instead of holding the mark',
  },
  choose: {
    type: 'string',
    requiresArg: true,
    describe: 'With --only: grade this file among the versions of its task',
  },
  'accept-time': {
    type: 'boolean',
    describe:
      'With --only: confirm that the submission time is right, although the code has changed since the last run',
  },
  mark: {
    type: 'string',
    requiresArg: true,
    describe: "With --only: set the mark by hand, on the gradebook's scale or else in points; none withdraws it",
  },
  reason: {
    type: 'string',
    requiresArg: true,
    describe: 'The reason for --mark, which the student will see unless teammates share the report',
  },
  settings: {
    type: 'string',
    requiresArg: true,
    describe: 'Reuse the seeds, tasks, roster and deadline of this results folder',
  },
  shard: {
    type: 'string',
    requiresArg: true,
    describe: 'Grade one part of the class, such as 2/4; `class merge` combines the parts',
  },
  seeds,
  seed: { ...seed, describe: 'First seed (default: random, and printed)' },
  unsafe: { ...unsafe, describe: 'Run the submissions without the sandbox' },
} as const;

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
          .group(['out', 'tasks', 'weights', 'omit-test', 'format', 'take-best'], 'The assignment:')
          .group(['people', 'teams', 'column'], 'The roster:')
          .group(['due', 'zone', 'late-penalty', 'grace', 'all-late'], 'The deadline:')
          .group(['only', 'choose', 'accept-time', 'mark', 'reason', 'settings'], 'One submission, and appeals:')
          .group(['shard', 'seeds', 'seed', 'unsafe'], 'Running the tests:')
          .example([
            ['$0 class submissions --out results', 'Grade all submissions; run it again to resume'],
            ['$0 class submissions --out results --tasks 3,4', 'Grade two tasks'],
            ['$0 class submissions --out results --tasks 3,4 --weights 3=30,4=10', 'Weight the tasks'],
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
              'Later runs keep the tasks, weights, omitted tests, seeds, roster, column, deadline, penalty, chosen versions and marks set by hand. To remove a setting, give `none` to --weights, --omit-test, --people, --due, --late-penalty, --grace or --choose, or add --no-teams, --no-all-late or --no-take-best.',
              'A command waits while another uses the same output folder. The lock of a killed command expires after 20 seconds.',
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
        .epilogue(
          'Merging needs the workbook that graded the shards, but no sandbox. If the output folder already ' +
            "has results, the shards' options and files replace them, unless that would drop an extension or " +
            'anything set with --only. Shards that were graded with --settings never undo a later correction.',
        )
        .example('$0 class merge part-1 part-2 --out results', 'Combine two shards'),
    async ({ parts, out, format }) => {
      requireTemporal();
      finish(await (await import('./class-merge.ts')).mergeClassResults(context, parts, out, format));
    },
  );
