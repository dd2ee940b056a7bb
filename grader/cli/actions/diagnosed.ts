import type { Beside } from '../../diagnosis/beside.ts';
import type { RunResult } from '../../results/model.ts';
import type { Session } from '../session.ts';

/** The result with what its failures most likely come from; `beside` has got ready for that during the run. Mistakes that can't be read cost this, and no verdict. */
export async function diagnosed({ root, terminal }: Session, result: RunResult, beside?: Beside): Promise<RunResult> {
  if (!result.tasks.some(({ tests }) => tests.some(({ failure }) => failure))) return result;
  const answer = await beside?.diagnose(result);
  if (answer && 'diagnosed' in answer) return answer.diagnosed;
  if (answer) {
    terminal.note(answer.problem);
    return result;
  }
  try {
    // What reads mistakes and code takes a while to load; only a failure is worth it.
    const { diagnose } = await import('../../diagnosis/diagnose.ts');
    const { loadMistakes } = await import('../../diagnosis/load-mistakes.ts');
    return await diagnose(result, { root, mistakes: await loadMistakes(root) });
  } catch (error) {
    terminal.note(error instanceof Error ? error.message : String(error));
    return result;
  }
}
