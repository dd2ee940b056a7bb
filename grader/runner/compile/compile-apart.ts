import { fork, type ChildProcess } from 'node:child_process';
import { pathIn } from '../../support/path-in.ts';
import type { Said } from './compile-child.ts';
import type { Compiled, SubmissionTarget } from './compile-submission.ts';

/** A thousand times what the longest solution takes. */
const COMPILE_MS_MAX = 15_000;
/** The machine may have been to blame for the first end. */
const TRIES = 2;
const SAID_MAX = 10_000;

/** Compiles submissions that nobody trusts. */
export interface Compiler {
  readonly compile: (target: SubmissionTarget) => Promise<Compiled>;
  readonly close: () => void;
}

type Ending = 'too deep' | 'too slow' | 'died';

const endings: Readonly<Record<Ending, string>> = {
  'too deep': 'it nests too deeply (thousands of brackets or blocks). Reduce the nesting',
  'too slow': `the compiler had not finished after ${COMPILE_MS_MAX / 1000} seconds. Shorten or simplify the file`,
  died: 'the compiler crashed twice. Shorten or simplify the file',
};

/**
 * A text can be made so that the compiler dies of it, or never ends. So that this costs nobody else anything, texts are compiled in a
 * process of their own, one at a time; for the next one there is a new process when it has gone.
 */
export function openCompiler(file: string, msMax = COMPILE_MS_MAX): Compiler {
  let running: ChildProcess | null = null;
  let last: Promise<unknown> = Promise.resolve();
  let isOpen = true;
  const end = (): void => {
    if (running) kill(running);
    running = null;
  };

  const attempt = async (target: SubmissionTarget): Promise<Said | Ending> => {
    const child = (running ??= start(file));
    let said = '';
    const listen = (chunk: string): void => {
      if (said.length < SAID_MAX) said += chunk;
    };
    child.stderr?.on('data', listen);
    const ended = new Promise<Said | Ending>((resolve) => {
      const timer = setTimeout(() => resolve('too slow'), msMax);
      const finish = (result: Said | Ending): void => {
        clearTimeout(timer);
        resolve(result);
      };
      child.once('message', (message) => finish(message as Said));
      child.once('error', () => finish('died'));
      child.once('close', () => finish(/stack (?:overflow|exceeds)/.test(said) ? 'too deep' : 'died'));
    });
    child.send(target, () => undefined);
    const result = await ended;
    if (typeof result === 'string') end();
    child.stderr?.off('data', listen);
    child.removeAllListeners().on('error', () => undefined);
    return result;
  };

  const compile = async ({ task: { own: _own, ...task }, ...about }: SubmissionTarget): Promise<Compiled> => {
    let result: Said | Ending = 'died';
    for (let i = 0; i < TRIES && isOpen && (result === 'died' || result === 'too slow'); i++)
      result = await attempt({ ...about, task });
    if (typeof result === 'string')
      return {
        problem: {
          kind: 'syntax',
          message: `${pathIn(about.root, task.submission)} can't be compiled: ${endings[result]}.`,
        },
      };
    if ('error' in result) throw new Error(result.error);
    return result;
  };

  return {
    compile: (target) => {
      const compiled = last.then(() => compile(target));
      last = compiled.catch(() => undefined);
      return compiled;
    },
    close: () => {
      isOpen = false;
      end();
    },
  };
}

/** A group of its own, for the compiler's own process is ended with it. */
function start(file: string): ChildProcess {
  const child = fork(file, {
    detached: process.platform !== 'win32',
    stdio: ['ignore', 'ignore', 'pipe', 'ipc'],
    execArgv: [],
  });
  child.stderr?.setEncoding('utf8');
  return child;
}

function kill(child: ChildProcess): void {
  try {
    if (process.platform === 'win32' || child.pid === undefined) child.kill('SIGKILL');
    else process.kill(-child.pid, 'SIGKILL');
  } catch {
    // It has gone already.
  }
}
