import { transform } from 'esbuild';
import { compileSubmission, type Compiled, type SubmissionTarget } from './compile-submission.ts';

/** What the process that compiles says of a submission; when it can't say anything, it is dead. */
export type Said = Compiled | { readonly error: string };

// One after the other, so that it is known whose text has ended the compiler.
process.on('message', (target: SubmissionTarget) => void answer(target));
process.on('disconnect', () => process.exit());

async function answer(target: SubmissionTarget): Promise<void> {
  const say = (said: Said): void => void process.send?.(said);
  try {
    say(await compileSubmission(target));
  } catch (error) {
    // The compiler is a program of its own, and doesn't begin anew when it has died.
    await transform('').catch(() => process.exit(1));
    say({ error: error instanceof Error ? error.message : String(error) });
  }
}
