import { readLastRun } from '../../progress/last-run.ts';
import { exitCodes, type ExitCode } from '../../results/exit-code.ts';
import { withWithheldPoints } from '../../results/withheld-points.ts';
import { countedTasks, shortId } from '../../workbook/task-id.ts';
import { UsageError } from '../../support/usage-error.ts';
import { resolveTasks } from '../actions/resolve-tasks.ts';
import { resolveDocuments, type DocumentArguments } from '../actions/documents.ts';
import { openPage } from '../actions/open-page.ts';
import { formatOptions, pageOptions, tasksArgument } from '../options.ts';
import { hasChanged } from '../../progress/changed-files.ts';
import { readProgress } from '../../progress/progress.ts';
import type { AddCommand, Session } from '../session.ts';
import { writeDocuments } from '../actions/write-documents.ts';

export const addReport: AddCommand = (yargs, session, finish) =>
  yargs.command(
    'report [tasks..]',
    'Export the last results as HTML or another format, without grading again',
    (command) =>
      command
        .positional('tasks', {
          ...tasksArgument,
          describe: 'Task numbers, names or folders (default: all graded tasks; only HTML adds electives)',
        })
        .options(formatOptions)
        .option('html', { ...pageOptions.html, describe: 'Write this .html file (default: .grade/report.html)' })
        .option('markdown', { ...pageOptions.markdown, describe: 'Write this .md file (default: .grade/report.md)' })
        .option('open', { type: 'boolean', default: false, describe: 'Open the page in the browser' })
        .example([
          ['$0 report --open', 'Open a page with your progress, last results and study material'],
          ['$0 report task-03 --format markdown --out -', 'Print one result as Markdown'],
          ['$0 report --format junit --out results.xml', 'Write JUnit XML for a CI system'],
        ]),
    async ({ tasks, out, html, markdown, open, ...args }) => {
      const format = args.format ?? (html === undefined && markdown === undefined ? 'html' : undefined);
      finish(await report(session, { tasks: tasks.map(String), format, out, html, markdown, open }));
    },
  );

interface ReportArguments extends Omit<DocumentArguments, 'json'> {
  readonly tasks: readonly string[];
  readonly open: boolean;
}

async function report(session: Session, { tasks: selectors, open, ...args }: ReportArguments): Promise<ExitCode> {
  const { root, terminal } = session;
  const documents = resolveDocuments(session, args);
  const page = documents.find(({ format }) => format.name === 'html')?.file ?? null;
  if (open && page === null) throw new UsageError('--open needs an HTML file. Omit --format, --markdown and --out -.');
  // The HTML report contains the whole workbook, so it needs no results and includes the electives.
  const isWorkbook = selectors.length === 0 && documents.every(({ format }) => format.name === 'html');
  const discovery = await session.loadTasks();
  const defaultTasks = isWorkbook ? discovery.tasks : countedTasks(discovery.tasks);
  const tasks = selectors.length > 0 ? await resolveTasks(session, selectors) : defaultTasks;
  const stored = await Promise.all(tasks.map(async (task) => ({ task, last: await readLastRun(root, task.id) })));
  const graded = stored.flatMap(({ task, last }) => (last ? [withWithheldPoints(last.result, task)] : []));
  if (graded.length === 0 && !isWorkbook)
    throw new UsageError(
      `There is nothing to report yet. Grade a task first: npx grade ${shortId(tasks[0]?.id ?? 'task-01')}`,
    );
  const progress = await readProgress(root);
  for (const { task, last } of stored) {
    const gradeCommand = `npx grade ${shortId(task.id)}`;
    if (last && (await hasChanged(root, task, progress)))
      terminal.note(
        `${shortId(task.id)} was saved after its last grading, so this report may be outdated. To grade it again: ${gradeCommand}`,
      );
    if (!last && selectors.length > 0) terminal.note(`${shortId(task.id)} has not been graded yet: ${gradeCommand}`);
  }
  const contents = { result: { tasks: graded }, ...(selectors.length === 0 && { discovery }) };
  if (!(await writeDocuments(session, documents, contents))) return exitCodes.graderError;
  if (open && page !== null && !(await openPage(page, process.env)))
    terminal.note(`No browser could be opened. Open this file in a browser: ${page}`);
  return exitCodes.passed;
}
