import { readFile } from 'node:fs/promises';
import { decodeText } from '../../../base/text/decode-text.ts';
import { describeDesign, designsIn, designText, REFERENCE } from '../../../grading/workbook/solutions.ts';
import { hunksOf, lineDiff } from '../../../base/text/line-diff.ts';
import type { Task } from '../../../grading/results/model.ts';
import { nearest } from '../../../base/text/typos.ts';
import { readProgress } from '../../../learning/progress/progress.ts';
import { exitCodes, type ExitCode } from '../../../grading/results/exit-code.ts';
import { jsonError } from '../../../learning/report/json.ts';
import { plural } from '../../../base/text/grammar.ts';
import {
  solutionDiffLines,
  solutionLines,
  stepSolutionLines,
  type Solution,
} from '../../../learning/report/terminal/study/solution-lines.ts';
import { wrap } from '../../../learning/report/terminal/layout/wrap.ts';
import { hasArchive } from '../../../grading/workbook/archive.ts';
import { shortId } from '../../../grading/workbook/task-names.ts';
import { UsageError } from '../../../base/usage-error.ts';
import { describeUnsolved } from '../../../learning/report/views/shared-texts.ts';
import { resolveTask } from '../actions/resolve-tasks.ts';
import { taskArgument } from '../options.ts';
import type { AddCommand, CommandContext } from '../command-context.ts';
import { shownPath } from '../terminal/shown-path.ts';
import { reportOptions } from '../terminal/terminal.ts';
import { stepSolution } from '../../../teaching/authoring/checkpoints/step-solution.ts';

export const addCommand: AddCommand = (yargs, context, finish) =>
  yargs.command(
    'solution [task]',
    'Show the reference for a solved task, function by function with your code',
    (command) =>
      command
        .positional('task', taskArgument)
        .option('design', {
          type: 'string',
          requiresArg: true,
          describe: 'Name of an alternative correct solution to show',
        })
        .option('step', {
          type: 'number',
          requiresArg: true,
          describe: 'Show only what this step of the lesson changes, if your edition has its solution',
        })
        .option('reveal', {
          type: 'boolean',
          default: false,
          describe: 'Show the solution even if the task is not solved',
        })
        .option('diff', { type: 'boolean', describe: 'Show a diff of the whole files instead' })
        .option('json', { type: 'boolean', describe: 'Print the solution as JSON' })
        .epilogue(
          'Functions are paired by name, and your comments are left out. In a terminal of 155 columns or ' +
            'more, they stand side by side.',
        )
        .example([
          ['$0 solution task-03', "Compare your functions with the reference's"],
          ['$0 solution task-03 --diff', 'Show every line that differs, also imports and comments'],
          ['$0 solution task-03 --design ascending-scan', 'Show an alternative solution'],
          ['$0 solution task-03 --reveal', 'Show the reference before you have full points'],
          ['$0 solution task-03 --step 2', 'Show one step, if you are stuck'],
        ]),
    async ({ step, ...args }) => {
      const task = await resolveTask(context, args.task, 'npx grade solution task-03');
      finish(await (step === undefined ? showSolution(context, task, args) : showStep(context, task, step, args)));
    },
  );

interface SolutionArguments {
  readonly design?: string | undefined;
  readonly reveal: boolean;
  readonly diff?: boolean | undefined;
  readonly json?: boolean | undefined;
}

/**
 * Prints one of the task's correct solutions (designs), by default the reference, compared with the learner's
 * file. `reveal` has no effect in the learners' edition, which `hasArchive` detects.
 */
export async function showSolution(
  context: CommandContext,
  task: Task,
  { design = REFERENCE, reveal, diff, json }: SolutionArguments,
): Promise<ExitCode> {
  const { root, terminal } = context;
  const designs = requireDesigns(root, task);
  const file = designs.get(design);
  if (file === undefined) throw new UsageError(noSuchDesign(task, design, [...designs.keys()]));
  const refusal = await whyHidden(root, task, reveal);
  if (refusal !== null) return refuse(context, refusal, json);
  const learnerCode = await readFile(task.submission).then(
    (bytes) => decodeText(bytes),
    () => null,
  );
  const solution = compare(context, task, { design, file, designs }, learnerCode);
  const options = reportOptions(root, terminal);
  if (json) terminal.printRaw(jsonOf(solution));
  else if (diff) terminal.print(solutionDiffLines(solution, options));
  else {
    // Imported on demand, because it loads the compiler.
    const { compareFunctions } = await import('../../../learning/study/compare-functions.ts');
    terminal.print(solutionLines(solution, compareFunctions(solution.text, learnerCode ?? ''), options));
  }
  return exitCodes.passed;
}

/** Returns the files of the task's designs by name. Throws a UsageError if this edition has none. */
export function requireDesigns(root: string, task: Task): ReadonlyMap<string, string> {
  const designs = designsIn(root, task.id);
  if (designs === null)
    throw new UsageError(
      `No solution is available for ${task.id}${hasArchive(root) ? ': your course did not include the solutions' : ''}.`,
    );
  return designs;
}

async function showStep(
  context: CommandContext,
  task: Task,
  step: number,
  { design = REFERENCE, reveal, json }: SolutionArguments,
): Promise<ExitCode> {
  const { root, terminal } = context;
  if (design !== REFERENCE) throw new UsageError('Only the reference has steps. Use either --step or --design.');
  const solution = await stepSolution(root, task, step);
  const refusal = await whyHidden(root, task, reveal, step);
  if (refusal !== null) return refuse(context, refusal, json);
  const head = { format: 'the-consensus/solution-step', version: 1, exitCode: exitCodes.passed };
  if (json) terminal.printRaw(`${JSON.stringify({ ...head, ...solution }, null, 2)}\n`);
  else terminal.print(stepSolutionLines(solution, reportOptions(root, terminal)));
  return exitCodes.passed;
}

function refuse({ terminal }: CommandContext, reason: string, json: boolean | undefined): ExitCode {
  if (json) terminal.printRaw(jsonError(reason, exitCodes.failed));
  else terminal.print(wrap(reason, terminal.width));
  return exitCodes.failed;
}

/** Returns why the solution is still hidden, or null if it is revealed or the task has ever had full points. */
export async function whyHidden(
  root: string,
  { id, manifest }: Task,
  reveal: boolean,
  step?: number,
): Promise<string | null> {
  if (reveal && !hasArchive(root)) return null;
  const maxPoints = manifest.tests.reduce((sum, { points }) => sum + points, 0);
  const best = (await readProgress(root))[id]?.best ?? 0;
  if (best >= maxPoints) return null;
  const name = shortId(id);
  return (
    `${describeUnsolved(name, best, plural(maxPoints, 'point'))} The solution unlocks at full points. ` +
    `For a hint: npx grade hint ${name}.${hasArchive(root) ? '' : ` To see it anyway: npx grade solution ${name}${step === undefined ? '' : ` --step ${step}`} --reveal`}`
  );
}

interface DesignSelection {
  readonly design: string;
  readonly file: string;
  readonly designs: ReadonlyMap<string, string>;
}

function compare(
  context: CommandContext,
  { id, manifest, submission }: Task,
  { design, file, designs }: DesignSelection,
  learnerCode: string | null,
): Solution {
  const text = designText(context.root, file) ?? '';
  // In the learners' edition, solutions are in an archive and have no path to show.
  const visiblePath = (path: string): string | null => (hasArchive(context.root) ? null : shownPath(context, path));
  const name = shortId(id);
  return {
    task: name,
    title: manifest.title,
    name: nameOf(design),
    file: visiblePath(file),
    text,
    own: learnerCode === null ? null : { file: shownPath(context, submission), diff: lineDiff(learnerCode, text) },
    others: [...designs]
      .filter(([other]) => other !== design)
      .map(([other, path]) => ({
        name: other,
        file: visiblePath(path),
        command: `npx grade solution ${name}${other === REFERENCE ? '' : ` --design ${other}`}`,
        summary: describeDesign(context.root, other, path),
      })),
  };
}

function nameOf(design: string): string {
  return design === REFERENCE ? 'the reference' : design;
}

function noSuchDesign({ id }: Task, requested: string, names: readonly string[]): string {
  const suggestion = nearest(requested, names);
  return `No design of ${shortId(id)} is named “${requested}”.${suggestion === null ? '' : ` Did you mean “${suggestion}”?`} Available designs: ${names.join(', ')}.`;
}

/** Formats the solution as JSON. `own` holds the learner's file and the diff against it. */
function jsonOf({ own, ...solution }: Solution): string {
  const others = solution.others.map(({ name, file, command }) => ({ name, file, command }));
  const compared = own && { file: own.file, differences: hunksOf(own.diff) };
  return `${JSON.stringify({ format: 'the-consensus/solution', version: 1, exitCode: exitCodes.passed, ...solution, others, own: compared }, null, 2)}\n`;
}
