import { readLastRunOf, type LastRun } from '../../../learning/progress/last-run.ts';
import type { Task } from '../../../grading/results/model.ts';
import { exitCodes, type ExitCode } from '../../../grading/results/exit-code.ts';
import { predatesTests } from '../../../grading/results/outdated-result.ts';
import { changedNotice } from '../../../learning/report/views/progress-text.ts';
import { withWithheldPoints } from '../../../grading/results/points.ts';
import { countedTasks, shortId } from '../../../grading/workbook/task-names.ts';
import { UsageError } from '../../../base/usage-error.ts';
import { resolveTasks } from '../actions/resolve-tasks.ts';
import { resolveDocuments, type DocumentArguments } from '../actions/documents.ts';
import { describeMissingRun } from '../actions/describe-missing-run.ts';
import { openPage } from '../actions/open-page.ts';
import { formatOptions, pageOptions, tasksArgument } from '../options.ts';
import { hasChanged } from '../../../learning/progress/changed-files.ts';
import { readProgress } from '../../../learning/progress/progress.ts';
import type { AddCommand, CommandContext } from '../command-context.ts';
import { writeDocuments } from '../actions/write-documents.ts';
import { recordLines } from '../../../learning/report/terminal/study/record-lines.ts';
import { practiceRecord, type PracticeRecord } from '../../../learning/report/views/practice-record.ts';
import { readHistory } from '../../../learning/study/history-store.ts';
import { readAllQuestions } from '../../../learning/study/questions.ts';
import { reportOptions } from '../terminal/terminal.ts';

export const addCommand: AddCommand = (yargs, context, finish) =>
  yargs.command(
    'report [tasks..]',
    'Export the last results as HTML or another format, without grading again',
    (command) =>
      command
        .positional('tasks', {
          ...tasksArgument,
          defaultDescription: 'all graded tasks',
          describe: 'Task numbers, names or folders; without any, only HTML includes the electives',
        })
        .options(formatOptions)
        .options(pageOptions)
        .option('open', { type: 'boolean', default: false, describe: 'Open the page in the browser' })
        .epilogue(
          "The page's links to the lessons are relative, so write it again instead of moving it. To send it " +
            'to somebody else, print it without those links, with --html=-.\n\n' +
            'A grading names only one mistake, so an earlier one is "perhaps fixed" until its step passes. A ' +
            'card counts as recalled unless you rated it "again".',
        )
        .example([
          ['$0 report --open', 'Open a page with your progress, last results and study material'],
          ['$0 report task-03 --format markdown --out -', 'Print one result as Markdown'],
          ['$0 report --format junit --out results.xml', 'Write JUnit XML for a CI system'],
        ]),
    async ({ tasks, out, html, markdown, open, ...args }) => {
      const format = args.format ?? (html === undefined && markdown === undefined ? 'html' : undefined);
      finish(await report(context, { tasks: tasks.map(String), format, out, html, markdown, open }));
    },
  );

interface ReportArguments extends Omit<DocumentArguments, 'json'> {
  readonly tasks: readonly string[];
  readonly open: boolean;
}

async function report(
  context: CommandContext,
  { tasks: selectors, open, ...args }: ReportArguments,
): Promise<ExitCode> {
  const { root, terminal } = context;
  const documents = resolveDocuments(context, args);
  const page = documents.find(({ format }) => format.name === 'html')?.file ?? null;
  if (open && page === null) throw new UsageError('--open needs an HTML file. Omit --format, --markdown and --out -.');
  // The HTML report contains the whole workbook, so it needs no results and includes the electives.
  const isWorkbook = selectors.length === 0 && documents.every(({ format }) => format.name === 'html');
  const discovery = await context.loadTasks();
  const defaultTasks = isWorkbook ? discovery.tasks : countedTasks(discovery.tasks);
  const tasks = selectors.length > 0 ? await resolveTasks(context, selectors) : defaultTasks;
  const stored = await Promise.all(tasks.map(async (task) => ({ task, last: await readLastRunOf(root, task) })));
  const graded = stored.flatMap(({ task, last }) => (last.result ? [withWithheldPoints(last.result, task)] : []));
  const problems = describeProblems(context, stored, selectors.length > 0 && graded.length > 0);
  const hasRecord = selectors.length === 0 && documents.every(({ format }) => format.kind === 'page');
  const record = hasRecord ? await readRecord(root, discovery.tasks) : null;
  if (graded.length === 0 && !isWorkbook && !record)
    throw new UsageError(
      problems.join('\n') ||
        `There is nothing to report yet. Grade a task first: npx grade ${shortId(tasks[0]?.id ?? 'task-01')}`,
    );
  const progress = await readProgress(root);
  for (const { task, last } of stored) {
    if (last.result && (await hasChanged(root, task, progress)))
      terminal.note(
        `${shortId(task.id)} was saved after its last grading, so this report may be outdated. To grade it again: npx grade ${shortId(task.id)}`,
      );
  }
  const outdated = stored.flatMap(({ task, last }) => (last.result && predatesTests(last.result, task) ? task.id : []));
  if (outdated.length > 0) terminal.note(changedNotice([], outdated));
  for (const line of problems) terminal.note(line);
  if (record && documents.every(({ file }) => file !== null))
    terminal.print([...recordLines(record, reportOptions(root, terminal)), '']);
  const contents = { result: { tasks: graded }, ...(selectors.length === 0 && { discovery }) };
  if (!(await writeDocuments(context, documents, contents))) return exitCodes.graderError;
  if (open && page !== null && !(await openPage(page, process.env)))
    terminal.note(`No browser could be opened. Open this file in a browser: ${page}`);
  return exitCodes.passed;
}

async function readRecord(root: string, tasks: readonly Task[]): Promise<PracticeRecord | null> {
  const [questions, history] = await Promise.all([readAllQuestions(root, tasks), readHistory(root)]);
  return practiceRecord(questions, history, new Date());
}

/** Explains the results that are missing or of another version. Many tasks may share a reason, so it is given once. */
function describeProblems(
  context: CommandContext,
  stored: readonly { readonly task: Task; readonly last: LastRun }[],
  namesUngraded: boolean,
): readonly string[] {
  const lines = new Map<string, string>();
  const unmentioned: string[] = [];
  for (const { task, last } of stored) {
    if (last.result) {
      if (last.result.otherVersion) unmentioned.push(shortId(task.id));
    } else if (last.reason === 'not-graded') {
      if (namesUngraded) lines.set(task.id, describeMissingRun(context, task.id, last));
    } else if (!lines.has(last.reason)) lines.set(last.reason, describeMissingRun(context, task.id, last));
    else if (last.reason !== 'unwritable') unmentioned.push(shortId(task.id));
  }
  const summary = `Some results are missing or from another version. To update them: npx grade ${unmentioned.join(' ')}`;
  return [...lines.values(), ...(unmentioned.length > 0 ? [summary] : [])];
}
