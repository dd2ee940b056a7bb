import { classOptions, outputOptions } from './class-options.ts';
import type { AddCommand } from '../../session.ts';

// The handlers are imported on demand: they load the TypeScript parser and the date library.

export const addClass: AddCommand = (yargs, session, finish) =>
  yargs.command('class', 'Grade the submissions of a class, which nobody has to trust', (command) => {
    addClassMerge(command, session, finish);
    return command.command(
      '$0 <folder>',
      'Grade every submission in a folder, as your course’s system hands them out',
      (grade) =>
        grade
          .positional('folder', {
            type: 'string',
            demandOption: true,
            describe: 'The submissions; nothing in it is changed',
          })
          .options(classOptions)
          .example([
            ['$0 class submissions --out results', 'Everybody; the same command again continues where it stopped'],
            ['$0 class submissions --out results --tasks 3,4', 'Two tasks'],
            [
              '$0 class submissions --out results --people class.csv --due 2026-12-20',
              'With names and groups, and what came in time',
            ],
            [
              '$0 class submissions --out appeal --only ada --settings results',
              'One submission again, with the same mark',
            ],
          ]),
      async (args) => finish(await (await import('./class-grade.ts')).gradeSubmissions(session, args)),
    );
  });

const addClassMerge: AddCommand = (yargs, session, finish) =>
  yargs.command(
    'merge <parts..>',
    'Put the parts of a class together that were graded with --shard',
    (command) =>
      command
        .positional('parts', { type: 'string', array: true, demandOption: true, describe: 'Their folders of results' })
        .options(outputOptions)
        .example('$0 class merge part-1 part-2 --out results', 'The same as if one machine had graded them all'),
    async ({ parts, out, format }) =>
      finish(await (await import('./class-merge.ts')).merge(session, parts, out, format)),
  );
