import { scaffold } from '../../../../teaching/authoring/scaffold.ts';
import { exitCodes } from '../../../../grading/results/exit-code.ts';
import { shortId } from '../../../../grading/workbook/task-names.ts';
import { UsageError } from '../../../../base/usage-error.ts';
import type { AddCommand } from '../../command-context.ts';
import { solutionFolder, taskFolder } from '../../../../grading/workbook/task-folders.ts';

export const addDevNew: AddCommand = (yargs, context, finish) =>
  yargs.command(
    'new <slug>',
    'Create a task from a working example',
    (command) =>
      command
        .positional('slug', { type: 'string', demandOption: true, describe: 'Task name, such as apply-channel' })
        .option('number', {
          type: 'number',
          requiresArg: true,
          describe: 'Task number (default: the next free number)',
        })
        .option('elective', { type: 'boolean', default: false, describe: 'Create an elective, which has no number' })
        .option('part', { type: 'string', requiresArg: true, describe: 'Name of the part that the task implements' })
        .option('title', { type: 'string', requiresArg: true, describe: 'Task title (default: derived from the name)' })
        .example('$0 dev new lease-reads --number 21', 'Task 21')
        .example('$0 dev new leases --elective', 'An elective'),
    async ({ slug, elective, number, part, title }) => {
      const created = await scaffold(context.root, {
        slug,
        commandWords: Object.keys(context.commands),
        elective,
        ...(number !== undefined && { number }),
        ...(part !== undefined && { part }),
        ...(title !== undefined && { title }),
      });
      if ('problem' in created) throw new UsageError(created.problem);
      context.terminal.print(nextSteps(created.id, slug));
      finish(exitCodes.passed);
    },
  );

function nextSteps(id: string, slug: string): readonly string[] {
  const short = shortId(id);
  return [
    `Created ${taskFolder(id)} and ${solutionFolder(id)} from a working example. Edit these next:`,
    `  1. contract.ts and task.json: the exports and the tests. Generate the starter: npx grade dev starters ${short}`,
    `  2. ${solutionFolder(id)}/${slug}.ts: the reference`,
    '  3. hidden/: the suites',
    `  4. ${solutionFolder(id)}/accepted/: other correct designs`,
    `  5. mistakes/ and mutants.ts: each mistake's words and edit. Record them: npx grade dev outcomes ${short} --mutants`,
    "  6. README.md and interview.md, and a row in the workbook's README.md",
    `After each step: npx grade dev check ${short}`,
  ];
}
