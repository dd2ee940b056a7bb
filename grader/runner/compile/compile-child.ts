import { transform } from 'esbuild';
import type { CompileResult } from './compile-source.ts';
import { compileSubmission, type SubmissionTarget } from './compile-submission.ts';

/** The compiler process's reply for one submission. */
export type CompilerReply = CompileResult | { readonly error: string };

// Entry point of the process that compiles untrusted submissions. The parent sends one file at a time, so it knows
// which one caused a crash.
process.on('message', (target: SubmissionTarget) => void handleRequest(target));
process.on('disconnect', () => process.exit());

async function handleRequest(target: SubmissionTarget): Promise<void> {
  const send = (reply: CompilerReply): void => void process.send?.(reply);
  try {
    send(await compileSubmission(target));
  } catch (error) {
    // esbuild's service process doesn't restart after a crash. If it is dead, exit so that the parent replaces us.
    await transform('').catch(() => process.exit(1));
    send({ error: error instanceof Error ? error.message : String(error) });
  }
}
