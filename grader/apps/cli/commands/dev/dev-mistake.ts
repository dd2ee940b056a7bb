import { exitCodes } from '../../../../grading/results/exit-code.ts';
import { UsageError } from '../../../../base/usage-error.ts';
import { Interrupted } from '../../../../teaching/authoring/grade-for-record.ts';
import type { AddCommand } from '../../command-context.ts';
import { requireIsolation } from '../../actions/isolation.ts';
import { resolveTask } from '../../actions/resolve-tasks.ts';
import { testRunnerOf } from '../../actions/run-tests.ts';

/** `grade dev mistake`: makes a course's own hint from a wrong file and a sentence. */
export const addDevMistake: AddCommand = (yargs, context, finish) =>
  yargs.command(
    'mistake <task> <file> [sentence]',
    'Add a hint for code that fails as a wrong file does',
    (command) =>
      command
        .positional('task', { type: 'string', demandOption: true, describe: 'Task number, name or folder' })
        .positional('file', { type: 'string', demandOption: true, describe: "The wrong file, such as a student's" })
        .positional('sentence', { type: 'string', describe: 'What the code does wrong, shown after "Most likely:"' })
        .option('fix', { type: 'string', requiresArg: true, describe: 'What to change, shown by `grade hint`' })
        .option('id', {
          type: 'string',
          requiresArg: true,
          describe: "The mistake's id (default: from the sentence); an earlier one gets another form",
        })
        .option('unsafe', { type: 'boolean', describe: 'Run the file without the sandbox' })
        .example([
          ['$0 dev mistake 3 wrong.ts "a majority is always three"', 'Add a hint'],
          ['$0 dev mistake 3 other.ts --id OURS-3-MAJORITY-ALWAYS-THREE', 'Give it for another form of that mistake'],
        ]),
    async (args) => {
      const repeated = ['fix', 'id', 'sentence', 'file', 'task'].find((name) => Array.isArray(args[name]));
      if (repeated !== undefined) throw new UsageError(`--${repeated} can be given only once.`);
      // Imported on demand, because they load the compiler.
      const { addMistake } = await import('../../../../teaching/authoring/add-mistake/add-mistake.ts');
      const { addedMistakeLines } = await import('../../actions/added-mistake-lines.ts');
      try {
        const added = await addMistake({
          ...args,
          root: context.root,
          cwd: context.cwd,
          task: await resolveTask(context, args.task, 'task-03'),
          isolate: () => requireIsolation(context, args.unsafe),
          runTests: testRunnerOf(context),
        });
        context.terminal.print(addedMistakeLines(added, context.terminal.width));
        finish(exitCodes.passed);
      } catch (error) {
        if (!(error instanceof Interrupted)) throw error;
        finish(exitCodes.interrupted);
      }
    },
  );
