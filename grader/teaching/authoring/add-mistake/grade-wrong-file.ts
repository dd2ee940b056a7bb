import { lstat } from 'node:fs/promises';
import { resolve } from 'node:path';
import { WRONG_FILE_LENGTH_MAX } from '../../../teaching/authoring/add-mistake/limits.ts';
import { failureToDiagnose } from '../../../grading/diagnosis/needs-diagnosis.ts';
import { diskEnvironment, findTypeErrors } from '../../../grading/diagnosis/syntax/type-errors.ts';
import type { SuiteOptions } from '../../../harness/suite/binding.ts';
import type { FailedTestResult } from '../../../grading/results/counterexample.ts';
import { firstFailedStep, isFailed } from '../../../grading/results/lesson-steps.ts';
import type { FoundTypeError, ManifestTest, Task, TaskResult } from '../../../grading/results/model.ts';
import { hasFixedRows, wrongRowsOf } from '../../../grading/results/mutant-outcome.ts';
import { readUntrustedFile } from '../../../grading/runner/source/read-untrusted-file.ts';
import { escapeText } from '../../../base/text/escape.ts';
import { UsageError } from '../../../base/usage-error.ts';
import { shortId } from '../../../grading/workbook/task-names.ts';
import { gradeForRecord } from '../grade-for-record.ts';
import type { RunTests } from '../../../grading/pipeline/run-tests.ts';
import { suiteOptions } from '../../../grading/pipeline/suite-options.ts';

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

export async function readWrongFile(cwd: string, argument: string): Promise<WrongFile> {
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
export async function gradeWrongFile(runIsolated: RunTests, task: Task, file: WrongFile): Promise<GradedWrongFile> {
  const grade = async (tests: readonly ManifestTest[], options?: SuiteOptions): Promise<TaskResult> => {
    const handedIn = { source: file.source, ignored: [] };
    const selected = { ...task, submission: file.path, handedIn, selectedTests: tests.map(({ name }) => name) };
    const [result] = await gradeForRecord(runIsolated, 'wrong file', [selected], options);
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
  const quick = tables.length > 0 && task.manifest.steps && (await grade(tables));
  const result = await grade(quick ? decidingTests(task, quick) : tests, {
    ...suiteOptions({}),
    explainsOneStep: true,
  });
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
