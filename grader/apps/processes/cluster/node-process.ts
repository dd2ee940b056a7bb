import { spawn, type ChildProcessByStdio } from 'node:child_process';
import { createWriteStream, existsSync, statSync, type WriteStream } from 'node:fs';
import { basename, resolve } from 'node:path';
import type { Readable, Writable } from 'node:stream';
import { killTree, processTreeOptions, signalGroup } from '../../../base/system/platform.ts';
import { LINE_CHARACTERS_MAX, readLines } from '../../../grading/isolate/read-lines.ts';
import type { Envelope } from '../wire.ts';
import { childEnvironment, type Guardian } from './child-processes.ts';

/** Limit on input buffered for a node that isn't reading. Further messages are dropped, as on a network. */
const UNREAD_BYTES_MAX = 64 * 1024 * 1024;
const LOG_BYTES_MAX = 16 * 1024 * 1024;
const STDERR_TAIL_CHARACTERS = 16_000;
const CLOSING_MS_MAX = 500;

export interface NodeCommand {
  readonly program: string;
  readonly args: readonly string[];
}

/** An exit code, or the name of a signal. */
export type ExitStatus = number | string;

export interface NodeProcessOptions {
  readonly command: NodeCommand;
  /** The working directory, where the node may store durable data. */
  readonly folder: string;
  /** The file to which standard error is appended. */
  readonly logFile: string;
  /** The watchdog that kills the node if the grader dies. */
  readonly guardian: Guardian;
  readonly linesPerSecondMax: number;
  readonly onLine: (line: string) => void;
  /** Called when output exceeds the limit on line rate or line length. */
  readonly onOutputLimit: (reason: string) => void;
  readonly onUnexpectedExit: (status: ExitStatus, stderrTail: string) => void;
  readonly onSpawnError: (reason: string) => void;
}

/** A node's operating system process from start to exit. A restart creates a new instance. */
export class NodeProcess {
  readonly #child: ChildProcessByStdio<Writable, Readable, Readable>;
  /** Resolves when the process has exited. */
  readonly exited: Promise<void>;
  readonly #log: WriteStream;
  #isKilled = false;
  #hasExited = false;
  #stderrTail = '';
  #loggedBytes = 0;
  #linesInWindow = 0;
  #windowStart = 0;

  constructor({
    command,
    folder,
    logFile,
    guardian,
    linesPerSecondMax,
    onLine,
    onOutputLimit,
    onUnexpectedExit,
    onSpawnError,
  }: NodeProcessOptions) {
    const child = spawn(command.program, command.args, {
      cwd: folder,
      ...processTreeOptions,
      stdio: ['pipe', 'pipe', 'pipe'],
      env: childEnvironment(),
    });
    this.#child = child;
    this.#log = createWriteStream(logFile, { flags: 'a' });
    this.#log.on('error', () => undefined);
    if (child.pid !== undefined) guardian.guard(child.pid);
    child.stdin.on('error', () => undefined);
    child.stderr.setEncoding('utf8').on('data', (text: string) => this.#logStderr(text));
    readLines(child.stdout, {
      onLine: (line) => {
        if (this.#isKilled) return;
        if (this.#countLine() > linesPerSecondMax) onOutputLimit(`more than ${linesPerSecondMax} lines in a second`);
        else onLine(line);
      },
      onFlood: () => {
        if (!this.#isKilled) onOutputLimit(`a line of more than ${LINE_CHARACTERS_MAX} characters`);
      },
    });
    this.exited = new Promise((resolve) => {
      const finish = (status: ExitStatus): void => {
        this.#log.end();
        resolve();
        if (this.#isKilled) return;
        this.#isKilled = true;
        onUnexpectedExit(status, this.#stderrTail);
      };
      child.once('error', (error) => {
        this.#log.end();
        this.#isKilled = true;
        resolve();
        onSpawnError(error.message);
      });
      child.once('exit', (code, signal) => {
        // Kill any children that it left behind.
        killTree(child);
        this.#hasExited = true;
        if (child.pid !== undefined) guardian.release(child.pid);
        const status = code ?? String(signal);
        // Wait for the rest of stderr, with a timeout because a child process may hold the streams open.
        const timeout = setTimeout(() => {
          child.stdout.destroy();
          child.stderr.destroy();
          finish(status);
        }, CLOSING_MS_MAX);
        child.once('close', () => {
          clearTimeout(timeout);
          finish(status);
        });
      });
    });
  }

  get pid(): number | undefined {
    return this.#child.pid;
  }

  get isUp(): boolean {
    return !this.#isKilled;
  }

  send(envelope: Envelope<unknown>): void {
    const { stdin } = this.#child;
    if (this.#isKilled || stdin.writableLength > UNREAD_BYTES_MAX) return;
    stdin.write(`${JSON.stringify(envelope)}\n`);
  }

  /** Kills the process and its descendants. Resolves when the process has exited. */
  kill(): Promise<void> {
    this.#isKilled = true;
    if (!this.#hasExited) killTree(this.#child);
    return this.exited;
  }

  pause(): void {
    this.#signal('SIGSTOP');
  }

  resume(): void {
    this.#signal('SIGCONT');
  }

  /** Signals the process group. Does nothing after exit, because the pid may have been reused. */
  #signal(signal: NodeJS.Signals): void {
    if (!this.#hasExited) signalGroup(this.#child.pid, signal);
  }

  #logStderr(text: string): void {
    this.#stderrTail = (this.#stderrTail + text).slice(-STDERR_TAIL_CHARACTERS);
    if (this.#loggedBytes > LOG_BYTES_MAX || this.#log.writableEnded) return;
    this.#loggedBytes += Buffer.byteLength(text);
    this.#log.write(this.#loggedBytes > LOG_BYTES_MAX ? `${text}\n(Further output is omitted.)\n` : text);
  }

  /** Counts a line and returns the total for the current second. */
  #countLine(): number {
    const now = performance.now();
    if (now - this.#windowStart > 1000) {
      this.#windowStart = now;
      this.#linesInWindow = 0;
    }
    return ++this.#linesInWindow;
  }
}

/** Splits a line at unquoted whitespace. Returns null if a quote is unmatched. */
function splitWords(text: string): readonly string[] | null {
  if (!/^(?:[^'"]|'[^']*'|"[^"]*")*$/.test(text)) return null;
  return [...text.matchAll(/(?:[^\s'"]|'[^']*'|"[^"]*")+/g)].map(([word]) =>
    word.replace(/'([^']*)'|"([^"]*)"/g, '$1$2'),
  );
}

/** Returns null if a quote is unmatched. File names are resolved against `cwd`, because each node has its own folder. */
export function parseNodeCommand(text: string, cwd: string): NodeCommand | null {
  const words = splitWords(text);
  if (!words) return null;
  const [program = '', ...args] = words;
  return {
    // A bare name is looked up on PATH.
    program: basename(program) === program ? program : resolve(cwd, program),
    args: args.map((word) => (isFile(resolve(cwd, word)) ? resolve(cwd, word) : word)),
  };
}

/** Excludes folders, so that `.` still means the node's own folder. */
function isFile(path: string): boolean {
  return existsSync(path) && statSync(path).isFile();
}

/** How runtimes report a fatal error. Most print a stack trace or a version after it. Capture groups form the message. */
const FATAL_ERRORS: readonly RegExp[] = [
  /^n\d+ stopped(?: while handling .*?)?: (.*)$(?![^])/gm, // a task's node
  /^(FATAL ERROR: .*)/gm, // V8
  /^(\w*Error\b.*)(?:\n(?!\w*Error\b).*)*?\n +(at .*?)(?: \{)?$(?=[^]*^Node\.js v\d)/gm, // Node.js, an Error
  /^(.*)\n\(Use `node --trace-uncaught/gm, // Node.js, any other thrown value
  /^((?:panic|fatal error): .*)/gm, // Go
  /^thread .* (panicked at .*)(?:\n(?!note: )(.*))?/gm, // Rust
  /^Exception in thread ".*?" (.*)(?:\n\t(at .*))?/gm, // Java
  /^ +(File ".*", line \d+,).*(?:\n {4}.*)*\n(\S.*)$(?![^])/gm, // Python
];

/** Describes why a process ended, from the end of its standard error. Returns '' if it wrote nothing. */
export function describeCrash(stderr: string): string {
  const text = stderr.replaceAll('\r\n', '\n').trimEnd();
  for (const pattern of FATAL_ERRORS) {
    const match = [...text.matchAll(pattern)].at(-1);
    if (match) return `Its error: ${match.slice(1).join(' ').trimEnd()}`;
  }
  // Stack frames are indented.
  const lastLine = text.split('\n').findLast((line) => /^(?!Node\.js v\d)[^\s}]/.test(line));
  return lastLine === undefined ? '' : `Last output: ${lastLine}`;
}
