import { lstat } from 'node:fs/promises';
import { resolve } from 'node:path';
import { WRONG_FILE_LENGTH_MAX } from '../../../teaching/authoring/add-mistake/limits.ts';
import { optionsByMode } from '../../../teaching/authoring/grading-modes.ts';
import { failureToDiagnose } from '../../../grading/diagnosis/needs-diagnosis.ts';
import { diskEnvironment, findTypeErrors } from '../../../grading/diagnosis/syntax/type-errors.ts';
import type { SuiteOptions } from '../../../harness/suite/binding.ts';
import type { HostCommand } from '../../../grading/isolate/sandbox.ts';
import type { FailedTestResult } from '../../../grading/results/counterexample.ts';
import { firstFailedStep, isFailed } from '../../../grading/results/current-step.ts';
import { isConclusive } from '../../../grading/results/is-conclusive.ts';
import type { FoundTypeError, ManifestTest, Task, TaskResult } from '../../../grading/results/model.ts';
import { hasFixedRows, wrongRowsOf } from '../../../grading/results/mutant-outcome.ts';
import { readUntrustedFile } from '../../../grading/runner/source/read-untrusted-file.ts';
import { escapeText } from '../../../base/text/escape.ts';
import { UsageError } from '../../../base/usage-error.ts';
import { shortId } from '../../../grading/workbook/task-id.ts';
import { suiteOptions } from '../options.ts';
import type { Session } from '../session.ts';
import { Interrupted } from './grade-for-record.ts';
import { runWithStatus } from './run-with-status.ts';

export interface WrongFile {
  /** As the author typed it, escaped for a terminal. */
  readonly name: string;
  readonly path: string;
  readonly source: string;
}

/** `result` has the tests that decide what the file's report shows, and no diagnosis. */
export interface GradedWrongFile {
  readonly result: TaskResult;
  readonly shown: FailedTestResult;
  readonly typeErrors: readonly FoundTypeError[];
}

export async function readWrongFile({ cwd }: Session, argument: string): Promise<WrongFile> {
  const [name, path] = [escapeText(argument), resolve(cwd, argument)];
  const stats = await lstat(path).catch(() => null);
  if (!stats) throw new UsageError(`${name} does not exist.`);
  if (stats.isDirectory()) throw new UsageError(`${name} is a folder. Name the task's file in it.`);
  if (stats.isSymbolicLink() || stats.nlink > 1) throw new UsageError(`${name} is a link. Use a copy of the file.`);
  const source = await readUntrustedFile(path, name);
  if (typeof source === 'string' ? source.length > WRONG_FILE_LENGTH_MAX : source.kind === 'too-large')
    throw new UsageError(`${name} is larger than ${WRONG_FILE_LENGTH_MAX / 1024} KiB. Shorten a copy of it.`);
  if (typeof source !== 'string')
    throw new UsageError(`${name} is empty, unreadable, a document or an archive. Save the code as plain text.`);
  return { name, path, source };
}

/** Grades a file as far as its report goes. Throws a UsageError unless that shows a wrong result. */
export async function gradeWrongFile(
  session: Session,
  host: HostCommand,
  task: Task,
  file: WrongFile,
): Promise<GradedWrongFile> {
  const options = suiteOptions({});
  const grade = async (tests: readonly ManifestTest[], mode: SuiteOptions): Promise<TaskResult> => {
    const handedIn = { source: file.source, ignored: [] };
    const selected = { ...task, submission: file.path, handedIn, selectedTests: tests.map(({ name }) => name) };
    const [result] = await gradeInIsolation(session, host, [selected], mode);
    if (!result) throw new Error('The file has no result.');
    if (!result.problem) return result;
    const { message, frame } = result.problem;
    throw new UsageError(
      escapeText([`The file doesn't load, so it has no failure to recognize.`, message, frame ?? []].flat().join('\n')),
    );
  };
  // Runs are slow in the sandbox, so the tables first say which of them matter.
  const { tests } = task.manifest;
  const tables = tests.filter(hasFixedRows);
  const quick = tables.length > 0 && task.manifest.steps && (await grade(tables, optionsByMode(options).verdictsOnly));
  const result = await grade(quick ? decidingTests(task, quick) : tests, { ...options, explainsOneStep: true });
  const shown = failureToDiagnose(result);
  if (!shown) throw new UsageError(describeNoFailure(task, file, result));
  return { result, shown, typeErrors: typeErrorsIn(task, file) };
}

/** Leaves out the steps after the first whose tables fail, and that step's runs if a report would prefer a row. */
function decidingTests({ manifest: { tests, steps } }: Task, quick: TaskResult): readonly ManifestTest[] {
  const last = firstFailedStep(quick);
  if (last === undefined) return tests;
  const hasWrongRow = quick.tests.some((test) => test.step === last && wrongRowsOf(test).length > 0);
  const isNeeded = (test: ManifestTest): boolean =>
    !hasWrongRow || hasFixedRows(test) || test.beforeStep !== undefined || test.name === steps?.[last - 1]?.example;
  return tests.filter((test) => (test.step === last ? isNeeded(test) : (test.step ?? Infinity) < last));
}

function describeNoFailure({ id, manifest }: Task, { name }: WrongFile, { tests }: TaskResult): string {
  const stub = tests.find((test) => isFailed(test) && test.failure?.unwritten)?.failure?.unwritten;
  if (stub !== undefined)
    return `${name} gets nothing wrong before ${escapeText(stub)}, which is not written. A report says that by itself.`;
  const others = manifest.own ? ', together with the references of the earlier tasks' : '';
  return `${name} passes the tests of ${shortId(id)} with the default seeds${others}. If it is wrong, first add a test that it fails.`;
}

/** Checks the file in the place of the task's own, where its imports resolve. */
function typeErrorsIn({ submission }: Task, { source }: WrongFile): readonly FoundTypeError[] {
  const environment = diskEnvironment();
  const readFile = environment.host.readFile.bind(environment.host);
  environment.host.readFile = (path) => (resolve(path) === resolve(submission) ? source : readFile(path));
  return findTypeErrors(submission, environment);
}

/** Throws unless every task gets a result that reflects its code. */
export async function gradeInIsolation(
  session: Session,
  host: HostCommand,
  tasks: readonly Task[],
  options: SuiteOptions,
): Promise<readonly TaskResult[]> {
  const run = await runWithStatus(session, tasks, options, { host });
  if (run.interrupted) throw new Interrupted();
  if (run.graderError === undefined && run.tasks.every(isConclusive)) return run.tasks;
  const check = `npx grade ${shortId(tasks[0]?.id ?? '')} --reference`;
  throw new UsageError(
    escapeText(
      `The tests gave no verdict, so nothing was written. Check them with \`${check}\`. ${run.graderError ?? ''}`.trim(),
    ),
  );
}
