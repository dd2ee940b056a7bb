import { existsSync } from 'node:fs';
import { mkdir } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { removeFile, replaceFile, writeFileWithParents } from '../../../base/system/replace-file.ts';
import { escapeText } from '../../../base/text/escape.ts';
import { messageOf } from '../../../base/text/message-of.ts';
import { UsageError } from '../../../base/usage-error.ts';
import { exitCodes, type ExitCode } from '../../../grading/results/exit-code.ts';
import type { Results, Task, TaskResult } from '../../../grading/results/model.ts';
import { withoutOutdatedLines } from '../../../grading/results/other-version.ts';
import { gradesReferences } from '../../../grading/results/reference-results.ts';
import { isStarter, readSource } from '../../../grading/runner/source/read-source.ts';
import { publicSuitesOf } from '../../../grading/workbook/manifest.ts';
import { shortId } from '../../../grading/workbook/task-names.ts';
import { failedRuns } from '../../../learning/play/failed-runs.ts';
import { classroomSubmission } from '../../../learning/report/formats/classroom50.ts';
import type { FormatInput } from '../../../learning/report/formats/formats.ts';
import { escapeWorkflowCommands } from '../../../learning/report/formats/github.ts';
import { withoutPlaceInLesson } from '../../../learning/study/place-in-lesson.ts';
import type { CommandContext } from '../command-context.ts';
import { shownPath } from '../terminal/shown-path.ts';
import type { OutputDocument } from './documents.ts';
import { isPlayable } from './playable.ts';

interface Grading extends Pick<FormatInput, 'result' | 'seconds' | 'discovery' | 'isStandalone'> {
  /** Gradescope shows the tests that aren't public even before grades are published. */
  readonly showsAllTests?: boolean;
}

/**
 * Writes the requested reports and prints their paths, continuing after a failure. Returns whether all were written.
 */
export async function writeDocuments(
  context: CommandContext,
  documents: readonly OutputDocument[],
  graded: Grading,
): Promise<boolean> {
  const { terminal } = context;
  const usesStdout = documents.some(({ file }) => file === null);
  let areWritten = true;
  for (const document of documents) {
    const problem = await writeDocument(context, document, createRenderer(context, document, graded));
    const line =
      problem ??
      (document.file === null || !existsSync(document.file)
        ? null
        : `Report: ${escapeText(shownPath(context, document.file))}`);
    if (problem !== null) areWritten = false;
    if (line !== null && (usesStdout || problem !== null)) terminal.note(line);
    else if (line !== null) terminal.print([line]);
  }
  return areWritten;
}

/** Writes the pages that an HTML report of the learner's own work links to. Returns the options for its renderer. */
async function prepareDestination(
  context: CommandContext,
  { format, file }: OutputDocument,
  { result, isStandalone }: Grading,
): Promise<Partial<FormatInput>> {
  if (file === null) return { isStandalone: true };
  if (format.name !== 'html' || gradesReferences(result)) return { file };
  const discovery = await context.loadTasks();
  if (isStandalone) return { file, discovery };
  const { writeLessonPages } = await import('./lesson-pages.ts');
  const [playPages, lessonPages] = await Promise.all([
    writePlayPages(context, result),
    writeLessonPages(context, discovery.tasks, file),
  ]);
  return { file, discovery, playPages, lessonPages };
}

/** Returns the public suites by task id, or null if the result has nothing else to hide. */
async function findVisibleSuites(
  context: CommandContext,
  { result, showsAllTests }: Grading,
): Promise<ReadonlyMap<string, readonly string[]> | null> {
  if (showsAllTests || result.tasks.length === 0 || gradesReferences(result)) return null;
  const { tasks } = await context.loadTasks();
  const suites = new Map(tasks.map(({ id, manifest }) => [id, publicSuitesOf(manifest)]));
  const isPublic = result.tasks.every(({ task, tests }) =>
    tests.every(({ suite }) => suites.get(task)?.includes(suite)),
  );
  return isPublic ? null : suites;
}

function createRenderer(
  context: CommandContext,
  document: OutputDocument,
  graded: Grading,
): () => Promise<string | null> {
  const { format } = document;
  return async () => {
    const date = new Date();
    const submission = classroomSubmission(process.env, date);
    const destination = await prepareDestination(context, document, graded);
    const visibleSuites = format.name === 'gradescope' ? await findVisibleSuites(context, graded) : null;
    const isForLearner = format.name === 'html' || format.name === 'markdown';
    const result = isForLearner
      ? { ...graded.result, tasks: graded.result.tasks.map(withoutOutdatedLines) }
      : withoutPlaceInLesson(graded.result);
    return format.write({
      ...graded,
      result,
      root: context.root,
      date,
      ...destination,
      ...(visibleSuites && { visibleSuites }),
      ...(submission && { submission }),
    });
  };
}

/**
 * Writes the rendered text to the document's destination. If the text is null, removes any existing file. Returns an
 * error message, or null on success.
 */
export async function writeDocument(
  { cwd, terminal }: CommandContext,
  { format, file, option }: OutputDocument,
  render: () => Promise<string | null>,
): Promise<string | null> {
  try {
    const text = await render();
    if (file === null) {
      // Escape the output, so that GitHub Actions can't read it as commands.
      if (text !== null)
        terminal.printRaw(format.escapeCharacter ? escapeWorkflowCommands(text, format.escapeCharacter) : text);
      return null;
    }
    await mkdir(dirname(file), { recursive: true });
    await (text === null ? removeFile(file) : replaceFile(file, text));
    return null;
  } catch (error) {
    const reason = escapeText(messageOf(error));
    if (file === null) return `Could not write the report as ${format.name} (${reason}).`;
    return `Could not write the report to ${escapeText(shownPath({ cwd }, file))} (${reason}). Choose another path with ${option} <file>.`;
  }
}

/**
 * Runs `grade` after writing a "no grade" placeholder to each file that a course platform reads. For a platform that
 * treats any file as a grade, removes the file instead. An aborted grading is thus never mistaken for a failing
 * submission.
 */
export async function withGradePlaceholders(
  context: CommandContext,
  documents: readonly OutputDocument[],
  grade: () => Promise<ExitCode>,
): Promise<ExitCode> {
  const gradeFiles = documents.filter(({ format, file }) => format.kind === 'grade' && file !== null);
  const writePlaceholders = async (graderError: string): Promise<void> => {
    for (const document of gradeFiles) {
      const problem = await writeDocument(
        context,
        document,
        createRenderer(context, document, { result: { tasks: [], graderError } }),
      );
      if (problem !== null) throw new UsageError(problem);
    }
  };
  await writePlaceholders('The grader stopped before it finished.');
  try {
    return await grade();
  } catch (error) {
    await writePlaceholders(messageOf(error));
    throw error;
  }
}

/** Adjusts the exit code for course platforms, where 0 means that a grade was produced, even a failing one. */
export function exitCodeForDocuments(
  documents: readonly OutputDocument[],
  areWritten: boolean,
  code: ExitCode,
): ExitCode {
  if (!areWritten && code === exitCodes.passed) return exitCodes.graderError;
  if (documents.every(({ format }) => format.kind !== 'grade')) return code;
  if (!areWritten) return exitCodes.graderError;
  return code === exitCodes.failed || code === exitCodes.notLoaded ? exitCodes.passed : code;
}

/**
 * Writes an interactive page per task for stepping through its failing runs. Returns a map from each run's anchor in
 * the HTML report to its page's path.
 */
async function writePlayPages(
  context: CommandContext,
  { tasks: results }: Results,
): Promise<ReadonlyMap<string, string>> {
  const { tasks } = await context.loadTasks();
  const pages = await Promise.all(
    results.map(async (result) => {
      const task = tasks.find(({ id }) => id === result.task);
      return task ? writePlayPage(context, task, result) : [];
    }),
  );
  return new Map(pages.flat());
}

async function writePlayPage(
  { root, toolkit }: CommandContext,
  task: Task,
  result: TaskResult,
): Promise<readonly (readonly [string, string])[]> {
  const failed = failedRuns(result);
  const file = join(root, '.grade', 'play', `${shortId(task.id)}.html`);
  // After a reset, the cluster would run the reference, which doesn't repeat the failure.
  if (
    failed.length === 0 ||
    !isPlayable(task) ||
    (await isStarter(await readSource(task.submission, task.submission)))
  ) {
    await removeFile(file).catch(() => undefined);
    return [];
  }
  // Imported on demand because it loads the compiler.
  const { renderPlay } = await import('../../web/build/play/play-page.ts');
  const page = await renderPlay(root, task, toolkit, { failed });
  // If the code no longer loads or the disk is full, skip the page. The report is still useful without it.
  const isWritten =
    typeof page === 'string' &&
    (await writeFileWithParents(file, page).then(
      () => true,
      () => false,
    ));
  return isWritten ? failed.map(({ name }) => [name, file] as const) : [];
}
