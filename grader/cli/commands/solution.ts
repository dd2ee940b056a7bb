import { readFile } from 'node:fs/promises';
import { decodeText } from '../../support/decode-text.ts';
import { designsIn, designText, REFERENCE } from '../../workbook/designs-in.ts';
import { lineDiff } from '../../support/line-diff.ts';
import type { Task } from '../../results/model.ts';
import { nearest } from '../../harness/kernel/nearest.ts';
import { readProgress } from '../../progress/progress.ts';
import { exitCodes, type ExitCode } from '../../results/exit-code.ts';
import { jsonError } from '../../report/json.ts';
import { plural } from '../../support/plural.ts';
import { hunksOf, solutionLines, type Solution } from '../../report/terminal/solution-lines.ts';
import { wrap } from '../../report/terminal/wrap.ts';
import { isSealed } from '../../workbook/sealed-files.ts';
import { shortId } from '../../workbook/task-id.ts';
import { UsageError } from '../../support/usage-error.ts';
import { chosenTask } from '../actions/chosen-tasks.ts';
import type { AddCommand, Session } from '../session.ts';
import { shownPath } from '../terminal/shown-path.ts';
import { reportOptions } from '../terminal/terminal.ts';

export const addSolution: AddCommand = (yargs, session, finish) =>
  yargs.command(
    'solution <task>',
    'Show the reference for a solved task, and a diff against your file',
    (command) =>
      command
        .positional('task', { type: 'string', demandOption: true, describe: 'Task number, name or folder' })
        .option('design', {
          type: 'string',
          requiresArg: true,
          describe: 'Name of an alternative correct solution to show',
        })
        .option('reveal', {
          type: 'boolean',
          default: false,
          describe: 'Show the solution even if the task is not solved',
        })
        .option('json', { type: 'boolean', describe: 'Print the solution as JSON' })
        .example([
          ['$0 solution task-03', 'Show the reference and the diff'],
          ['$0 solution task-03 --design ascending-scan', 'Show an alternative solution'],
          ['$0 solution task-03 --reveal', 'Show the reference before you have full points'],
        ]),
    async (args) =>
      finish(await showSolution(session, await chosenTask(session, args.task, 'grade solution task-03'), args)),
  );

interface SolutionArguments {
  readonly design?: string | undefined;
  readonly reveal: boolean;
  readonly json?: boolean | undefined;
}

export async function showSolution(
  session: Session,
  task: Task,
  { design = REFERENCE, reveal, json }: SolutionArguments,
  tell = solutionLines,
): Promise<ExitCode> {
  const { root, terminal } = session;
  const designs = designsIn(root, task.id);
  if (designs === null)
    throw new UsageError(
      `No solution is available for ${task.id}${isSealed(root) ? ': your course did not include the solutions' : ''}.`,
    );
  const file = designs.get(design);
  if (file === undefined) throw new UsageError(noSuchDesign(task, design, [...designs.keys()]));
  const refusal = reveal && !isSealed(root) ? null : await refusalOf(root, task);
  if (refusal !== null) {
    if (json) terminal.printRaw(jsonError(refusal, exitCodes.failed));
    else terminal.print(wrap(refusal, terminal.width));
    return exitCodes.failed;
  }
  const solution = await compare(session, task, { design, file, designs });
  if (json) terminal.printRaw(jsonOf(solution));
  else terminal.print(tell(solution, reportOptions(root, terminal)));
  return exitCodes.passed;
}

/** What has been reached once counts, whatever the file is now. Null where nothing is to be refused. */
async function refusalOf(root: string, { id, manifest }: Task): Promise<string | null> {
  const most = manifest.tests.reduce((sum, { points }) => sum + points, 0);
  const best = (await readProgress(root))[id]?.best ?? 0;
  if (best >= most) return null;
  const name = shortId(id);
  return (
    `${name} is not solved yet: your best is ${best} of ${plural(most, 'point')}. The solution unlocks at full points. ` +
    `For a hint: npx grade hint ${name}.${isSealed(root) ? '' : ` To see it anyway: npx grade solution ${name} --reveal`}`
  );
}

interface Shown {
  readonly design: string;
  readonly file: string;
  readonly designs: ReadonlyMap<string, string>;
}

async function compare(
  session: Session,
  { id, manifest, submission }: Task,
  { design, file, designs }: Shown,
): Promise<Solution> {
  const text = designText(session.root, file) ?? '';
  // What is sealed is no file that anybody could open.
  const placeOf = (path: string): string | null => (isSealed(session.root) ? null : shownPath(session, path));
  const own = await readFile(submission).then(
    (bytes) => decodeText(bytes),
    () => null,
  );
  const name = shortId(id);
  return {
    task: name,
    title: manifest.title,
    name: nameOf(design),
    file: placeOf(file),
    text,
    own: own === null ? null : { file: shownPath(session, submission), diff: lineDiff(own, text) },
    others: [...designs]
      .filter(([other]) => other !== design)
      .map(([other, path]) => ({
        name: other,
        file: placeOf(path),
        command: `npx grade solution ${name}${other === REFERENCE ? '' : ` --design ${other}`}`,
      })),
  };
}

function nameOf(design: string): string {
  return design === REFERENCE ? 'the reference' : design;
}

function noSuchDesign({ id }: Task, wanted: string, names: readonly string[]): string {
  const meant = nearest(wanted, names);
  return `No design of ${shortId(id)} is named “${wanted}”.${meant === null ? '' : ` Did you mean “${meant}”?`} Available designs: ${names.join(', ')}.`;
}

function jsonOf({ own, ...solution }: Solution): string {
  const compared = own && { file: own.file, differences: hunksOf(own.diff) };
  return `${JSON.stringify({ format: 'the-consensus/solution', version: 1, exitCode: exitCodes.passed, ...solution, own: compared }, null, 2)}\n`;
}
