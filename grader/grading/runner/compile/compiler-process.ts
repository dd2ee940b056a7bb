import { fork, type ChildProcess } from 'node:child_process';
import { pathIn } from '../../../base/system/relative-paths.ts';
import { killTree, processTreeOptions } from '../../../base/system/platform.ts';
import type { CompilerMessage, CompilerReply } from './compile-child.ts';
import type { CompileResult } from './compile-source.ts';
import type { SubmissionTarget } from './compile-submission.ts';
import { tooDeepResult } from './too-deep.ts';

/** A crash or timeout is retried, since the machine may have caused it. */
const ATTEMPTS_MAX = 2;
const STDERR_LENGTH_MAX = 10_000;

/** In wall-clock time, because esbuild works in a process of its own. Both are over a hundred times the usual. */
export interface CompilerLimits {
  readonly startMsMax: number;
  /** For one file, once the compiler has started. */
  readonly compileMsMax: number;
}

const defaultCompilerLimits: CompilerLimits = { startMsMax: 60_000, compileMsMax: 15_000 };

type Failure = 'too deep' | 'too slow' | 'crashed' | 'killed' | 'not started';

/** Signals that come from outside, such as from a kernel that is short of memory. */
const KILL_SIGNAL = /^SIG(?:KILL|TERM|INT|HUP)$/;

/** Compiles untrusted submissions. */
export interface Compiler {
  /** Rejects if the compiler is killed, runs out of time or works for no file, which says nothing certain about this one. */
  readonly compile: (target: SubmissionTarget) => Promise<CompileResult>;
  readonly close: () => void;
}

/**
 * Compiles files one at a time in a child process, which is replaced if it dies. A crafted file can crash or hang the
 * compiler, and that must not affect other submissions.
 */
export function openCompiler(file: string, limits = defaultCompilerLimits): Compiler {
  let running: ChildProcess | null = null;
  let queue: Promise<unknown> = Promise.resolve();
  let isOpen = true;
  const stopProcess = (): void => {
    if (running) killTree(running);
    running = null;
  };

  const attempt = async (target: SubmissionTarget): Promise<CompilerReply | Failure> => {
    const isNew = running === null;
    const child = (running ??= start(file));
    if (isNew && (await nextMessage(child, limits.startMsMax)) !== 'ready') return 'not started';
    child.send(target, () => undefined);
    return (await nextMessage(child, limits.compileMsMax)) as CompilerReply | Failure;
  };

  const compile = async ({
    task: { own: _earlierTasks, ...task },
    ...settings
  }: SubmissionTarget): Promise<CompileResult> => {
    const failures: Exclude<Failure, 'too deep'>[] = [];
    for (let i = 0; i < ATTEMPTS_MAX && isOpen; i++) {
      const result = await attempt({ ...settings, task });
      if (typeof result !== 'string') {
        if ('error' in result) throw new Error(result.error);
        return result;
      }
      stopProcess();
      if (result === 'too deep') return tooDeepResult(settings.root, task);
      failures.push(result);
    }
    const path = pathIn(settings.root, task.submission);
    if (isOpen && failures.every((failure) => failure === 'crashed')) {
      // The file is to blame only if the compiler works without it.
      const control = await attempt({ ...settings, task: { ...task, handedIn: { source: '', ignored: [] } } });
      if (typeof control !== 'string' && !('error' in control)) return crashResult(path);
      stopProcess();
    }
    throw new Error(describeFailure(failures.at(-1) ?? 'not started', path, limits));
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

function nextMessage(child: ChildProcess, msMax: number): Promise<CompilerMessage | Failure> {
  let stderr = '';
  const collectStderr = (chunk: string): void => {
    if (stderr.length < STDERR_LENGTH_MAX) stderr += chunk;
  };
  child.stderr?.on('data', collectStderr);
  return new Promise((resolve) => {
    const finish = (result: CompilerMessage | Failure): void => {
      clearTimeout(timer);
      child.stderr?.off('data', collectStderr);
      child.removeAllListeners().on('error', () => undefined);
      resolve(result);
    };
    const timer = setTimeout(() => finish('too slow'), msMax);
    child.once('message', (message) => finish(message as CompilerMessage));
    child.once('error', () => finish('killed'));
    child.once('close', (_code, signal) => {
      if (/stack (?:overflow|exceeds)/.test(stderr)) finish('too deep');
      else finish(KILL_SIGNAL.test(signal ?? '') ? 'killed' : 'crashed');
    });
  });
}

function crashResult(file: string): CompileResult {
  const message = `${file} can't be compiled: it crashes the compiler every time. Remove any very long or deeply nested expression.`;
  return { problem: { kind: 'syntax', message } };
}

function describeFailure(failure: Exclude<Failure, 'too deep'>, file: string, limits: CompilerLimits): string {
  const event = {
    'not started': 'did not start',
    'too slow': `did not finish ${file} in ${limits.compileMsMax / 1000} seconds`,
    'crashed': `crashed on ${file}`,
    'killed': `was killed while it compiled ${file}`,
  }[failure];
  return `The compiler ${event}, in ${ATTEMPTS_MAX} attempts. The machine may be busy or short of memory: close other programs, then grade again.`;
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
