import { readFile } from 'node:fs/promises';
import { resolve } from 'node:path';
import { isNotWritten } from '../results/verdicts.ts';
import type { RunResult, Task, FoundTypeError } from '../results/model.ts';
import { decodeText } from '../../base/text/decode-text.ts';
import { diagnoseTask, type TaskDiagnosisOptions } from './diagnose-task.ts';
import { failureToDiagnose } from './needs-diagnosis.ts';

export interface DiagnoseOptions extends Omit<TaskDiagnosisOptions, 'typeErrors'> {
  /** The workbook root, to which the file paths in results are relative. */
  readonly root: string;
  /** By absolute path. */
  readonly typeErrors?: ReadonlyMap<string, readonly FoundTypeError[]>;
  /** If one of these has its file attached (`handedIn`), the workbook's file is not read. */
  readonly gradedTasks?: readonly Task[];
}

/** Diagnoses each task's result. Reads the graded file from the workbook, unless `source` is given. */
export async function diagnose(
  result: RunResult,
  { root, typeErrors, gradedTasks = [], ...options }: DiagnoseOptions,
): Promise<RunResult> {
  const tasks = result.tasks.map(async (task) => {
    const path = resolve(root, task.file);
    const handedIn = gradedTasks.find(({ id }) => id === task.task)?.handedIn?.source;
    const known = typeof handedIn === 'string' ? handedIn : options.source;
    // A file that didn't load may be a pipe, and reading it would never finish.
    const hasLoaded = failureToDiagnose(task) !== undefined || task.tests.some(isNotWritten);
    const source = known ?? (hasLoaded ? await tryRead(path) : undefined);
    return diagnoseTask(task, { ...options, source, typeErrors: typeErrors?.get(path) });
  });
  return { ...result, tasks: await Promise.all(tasks) };
}

function tryRead(path: string): Promise<string | undefined> {
  return readFile(path).then(
    (bytes) => decodeText(bytes),
    () => undefined,
  );
}
