import { transform } from 'esbuild';
import { messageOf } from '../../../base/text/message-of.ts';
import type { CompileResult } from './compile-source.ts';
import { compileSubmission, type SubmissionTarget } from './compile-submission.ts';

/** The compiler process's reply for one submission. */
export type CompilerReply = CompileResult | { readonly error: string };

export type CompilerMessage = 'ready' | CompilerReply;

// Entry point of the process that compiles untrusted submissions. The parent sends one file at a time, so it knows
// which one caused a crash.
process.on('message', (target: SubmissionTarget) => void handleRequest(target));
process.on('disconnect', () => process.exit());
// The first call starts esbuild's process, which must not count towards a file's time.
void transform('').then(() => send('ready'));

function send(message: CompilerMessage): void {
  process.send?.(message);
}

async function handleRequest(target: SubmissionTarget): Promise<void> {
  try {
    send(await compileSubmission(target));
  } catch (error) {
    // esbuild's service process doesn't restart after a crash. If it is dead, exit so that the parent replaces us.
    await transform('').catch(() => process.exit(1));
    send({ error: messageOf(error) });
  }
}
