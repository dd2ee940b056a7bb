import { parentPort } from 'node:worker_threads';
import { diagnose } from './diagnose.ts';
import type { RunResult, FoundTypeError } from '../results/model.ts';
import type { DiagnosisResponse, DiagnosisRequest } from './diagnosis-worker.ts';
import { loadMistakes } from './load-mistakes.ts';
import { findTypeErrors } from './syntax/type-errors.ts';

/** Type errors of the current run, by file path. */
const typeErrors = new Map<string, readonly FoundTypeError[]>();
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
  if ('failing' in request) typeErrors.set(request.failing, findTypeErrors(request.failing));
  else void diagnoseRun(root, request.result).then((response) => parentPort?.postMessage(response));
});

async function diagnoseRun(root: string, result: RunResult): Promise<DiagnosisResponse> {
  try {
    return { diagnosed: await diagnose(result, { root, mistakes: (await mistakes) ?? [], typeErrors }) };
  } catch (error) {
    return { problem: error instanceof Error ? error.message : String(error) };
  } finally {
    mistakes = undefined;
    typeErrors.clear();
  }
}
