import { resolve } from 'node:path';
import { parentPort } from 'node:worker_threads';
import { diagnose } from './diagnose.ts';
import type { RunResult, TaskResult, TypeDiagnostic } from '../results/model.ts';
import type { DiagnosisResponse, DiagnosisRequest } from './diagnosis-worker.ts';
import { loadMistakes } from './load-mistakes.ts';
import { blameTypeError, rankTypeErrors } from './rank-type-errors.ts';
import { findTypeErrors } from './syntax/type-errors.ts';

/** Type errors of the current run, by file path. */
const typeErrors = new Map<string, readonly TypeDiagnostic[]>();
let mistakes: ReturnType<typeof loadMistakes> | undefined;

/**
 * Entry point of the diagnosis worker thread. It type-checks each failing file while the tests are still running, and
 * diagnoses the run when it has finished.
 */
parentPort?.on('message', (request: DiagnosisRequest) => {
  const { root } = request;
  mistakes ??= loadMistakes(root);
  // Avoid an unhandled rejection. The error is reported when the diagnosis is requested.
  mistakes.catch(() => undefined);
  if ('failing' in request) typeErrors.set(request.failing, tryFindTypeErrors(request.failing));
  else void diagnoseRun(root, request.result).then((response) => parentPort?.postMessage(response));
});

async function diagnoseRun(root: string, result: RunResult): Promise<DiagnosisResponse> {
  try {
    const { tasks, ...run } = await diagnose(result, { root, mistakes: (await mistakes) ?? [] });
    return {
      diagnosed: { ...run, tasks: tasks.map((task) => withTypeErrors(root, task)) },
    };
  } catch (error) {
    return { problem: error instanceof Error ? error.message : String(error) };
  } finally {
    mistakes = undefined;
    typeErrors.clear();
  }
}

function withTypeErrors(root: string, task: TaskResult): TaskResult {
  const path = resolve(root, task.file);
  const found = typeErrors.get(path) ?? [];
  if (found.length === 0 || !task.tests.some(({ failure }) => failure)) return task;
  const typeSlips = rankTypeErrors(found, task);
  const [first] = typeSlips;
  return { ...(first?.isCause ? blameTypeError(task, first) : task), typeSlips };
}

/** Returns no errors if the compiler throws, for example on deeply nested types. */
function tryFindTypeErrors(path: string): readonly TypeDiagnostic[] {
  try {
    return findTypeErrors(path);
  } catch {
    return [];
  }
}
