import { fork, type ChildProcess } from 'node:child_process';
import { killTree, processTreeOptions } from '../../support/platform.ts';
import type { CompilerReply } from './compile-child.ts';
import type { CompileResult } from './compile-source.ts';
import type { SubmissionTarget } from './compile-submission.ts';
import { COMPILE_MS_MAX, compilerFailure, type CompilerFailure } from './compiler-failure.ts';

/** A crash or timeout is retried, since the machine may have caused it. */
const ATTEMPTS_MAX = 2;
const STDERR_LENGTH_MAX = 10_000;

/** Compiles untrusted submissions. */
export interface Compiler {
  readonly compile: (target: SubmissionTarget) => Promise<CompileResult>;
  readonly close: () => void;
}

/**
 * Compiles files one at a time in a child process, which is replaced if it dies. A crafted file can crash or hang the
 * compiler, and that must not affect other submissions.
 */
export function openCompiler(file: string, msMax = COMPILE_MS_MAX): Compiler {
  let running: ChildProcess | null = null;
  let queue: Promise<unknown> = Promise.resolve();
  let isOpen = true;
  const stopProcess = (): void => {
    if (running) killTree(running);
    running = null;
  };

  const attempt = async (target: SubmissionTarget): Promise<CompilerReply | CompilerFailure> => {
    const child = (running ??= start(file));
    let stderr = '';
    const collectStderr = (chunk: string): void => {
      if (stderr.length < STDERR_LENGTH_MAX) stderr += chunk;
    };
    child.stderr?.on('data', collectStderr);
    const ended = new Promise<CompilerReply | CompilerFailure>((resolve) => {
      const timer = setTimeout(() => resolve('too slow'), msMax);
      const finish = (result: CompilerReply | CompilerFailure): void => {
        clearTimeout(timer);
        resolve(result);
      };
      child.once('message', (message) => finish(message as CompilerReply));
      child.once('error', () => finish('died'));
      child.once('close', () => finish(/stack (?:overflow|exceeds)/.test(stderr) ? 'too deep' : 'died'));
    });
    child.send(target, () => undefined);
    const result = await ended;
    if (typeof result === 'string') stopProcess();
    child.stderr?.off('data', collectStderr);
    child.removeAllListeners().on('error', () => undefined);
    return result;
  };

  const compile = async ({
    task: { own: _earlierTasks, ...task },
    ...settings
  }: SubmissionTarget): Promise<CompileResult> => {
    let result: CompilerReply | CompilerFailure = 'died';
    for (let i = 0; i < ATTEMPTS_MAX && isOpen && (result === 'died' || result === 'too slow'); i++)
      result = await attempt({ ...settings, task });
    if (typeof result === 'string') return compilerFailure(result, settings.root, task);
    if ('error' in result) throw new Error(result.error);
    return result;
  };

  return {
    compile: (target) => {
      const compiled = queue.then(() => compile(target));
      queue = compiled.catch(() => undefined);
      return compiled;
    },
    close: () => {
      isOpen = false;
      stopProcess();
    },
  };
}

/** Forks the compiler so that esbuild's own process can be killed with it. */
function start(file: string): ChildProcess {
  const child = fork(file, {
    ...processTreeOptions,
    stdio: ['ignore', 'ignore', 'pipe', 'ipc'],
    execArgv: [],
  });
  child.stderr?.setEncoding('utf8');
  return child;
}
