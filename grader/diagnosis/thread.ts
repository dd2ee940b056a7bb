import { resolve } from 'node:path';
import { parentPort } from 'node:worker_threads';
import { diagnose } from './diagnose.ts';
import type { RunResult, TypeSlip } from '../results/model.ts';
import type { Answer, Request } from './beside.ts';
import { loadMistakes } from './load-mistakes.ts';
import { slipsIn } from './syntax/type-slips.ts';

/** Of the run that goes on. */
const slips = new Map<string, readonly TypeSlip[]>();
let mistakes: ReturnType<typeof loadMistakes> | undefined;

parentPort?.on('message', (request: Request) => {
  const { root } = request;
  mistakes ??= loadMistakes(root);
  // Whoever asks for the diagnosis hears of it.
  mistakes.catch(() => undefined);
  if ('failing' in request) slips.set(request.failing, slipsOf(request.failing));
  else void answer(root, request.result).then((told) => parentPort?.postMessage(told));
});

async function answer(root: string, result: RunResult): Promise<Answer> {
  try {
    const { tasks, ...run } = await diagnose(result, { root, mistakes: (await mistakes) ?? [] });
    return {
      diagnosed: { ...run, tasks: tasks.map((task) => ({ ...task, ...typeSlipsOf(resolve(root, task.file)) })) },
    };
  } catch (error) {
    return { problem: error instanceof Error ? error.message : String(error) };
  } finally {
    mistakes = undefined;
    slips.clear();
  }
}

function typeSlipsOf(path: string): { readonly typeSlips?: readonly TypeSlip[] } {
  const found = slips.get(path) ?? [];
  return found.length > 0 ? { typeSlips: found } : {};
}

/** Types may be too deep for the compiler: then it has nothing to say. */
function slipsOf(path: string): readonly TypeSlip[] {
  try {
    return slipsIn(path);
  } catch {
    return [];
  }
}
