import { spawn } from 'node:child_process';
import type { ChildProcess } from 'node:child_process';
import type { Readable } from 'node:stream';
import { residentMb } from '../isolate/process-facts.ts';
import { readLines } from '../isolate/read-lines.ts';
import { silenceOf } from '../isolate/silence.ts';
import type { Stuck } from '../harness/suite/stuck.ts';
import { CHANNEL, GO, PRACTISE, WHAT_HANGS, type ChildLine, type Job } from './job.ts';
import type { Limits } from './limits.ts';
import { SIMULATION_FLAGS } from './v8-flags.ts';

const TAIL_CHARACTERS = 2000;
const POLL_MS = 200;

/** Why a child ended. All but `over` are decided on this side of the pipe. */
export interface Ending {
  readonly kind: 'over' | 'silent' | 'output-limit' | 'memory' | 'crashed' | 'stopped';
  /** The child's own closing line, when it came to that. */
  readonly over?: Extract<ChildLine, { kind: 'over' }>;
  /** The last of what the child printed. */
  readonly output: string;
  /** Where it was silent, what hung there. */
  readonly stuck?: Stuck;
}

export interface Child {
  readonly pid: number | undefined;
  /** What it shall run at once. */
  readonly give: (job: Job) => void;
  /** What it shall get ready for; then it waits, unwatched, for as long as it takes. */
  readonly poise: (job: Job) => void;
  /** Has it pass the time with the reference. */
  readonly practise: () => void;
  /** Lets what waits begin. */
  readonly go: () => void;
  /** Kills the child and everything it started. */
  readonly stop: () => void;
  /** Resolves when the process is gone. */
  readonly ended: Promise<Ending>;
}

export interface Launch {
  /** The child's entry. */
  readonly file: string;
  readonly folder: string;
  readonly limits: Limits;
  readonly onLine: (line: ChildLine) => void;
}

/** No child outlives the grader. One listener serves them all: from the eleventh on Node.js prints a warning, and a machine may have more processors. */
const running = new Set<() => void>();
const stopAll = (): void => running.forEach((stop) => stop());

/** Starts the process that runs the suites, and watches it from outside: a loop inside can't stop this. */
export function launchChild({ file, folder, limits, onLine }: Launch): Child {
  const child = spawn(process.execPath, [`--max-old-space-size=${limits.heapMbMax}`, ...SIMULATION_FLAGS, file], {
    cwd: folder,
    // Its own process group, so that what it starts dies with it.
    detached: true,
    stdio: ['pipe', 'pipe', 'pipe', 'pipe'],
    env: childEnvironment(),
  });
  let cause: Ending['kind'] | undefined;
  let over: Ending['over'];
  let stuck: Stuck | undefined;
  let lastWord: NodeJS.Timeout | undefined;
  const end = (kind: Ending['kind']): void => {
    cause ??= kind;
    killGroup(child);
  };

  const silence = silenceOf(() => child.pid, limits);
  const output = watchOutput(child, limits, () => end('output-limit'));
  const poll = setInterval(() => {
    if (residentMb(child.pid) > limits.residentMbMax) end('memory');
    if (lastWord || !silence.isTooLong()) return;
    lastWord = setTimeout(() => end('silent'), limits.hangReportMsMax);
    child.stdin.write(`${WHAT_HANGS}\n`);
  }, POLL_MS);
  readLines(child.stdio[CHANNEL] as Readable, {
    onLine: (text) => {
      const line = parseLine(text);
      if (line === null) return;
      silence.heard(line.kind === 'test');
      if (line.kind === 'over') over = line;
      if (line.kind === 'stuck') {
        ({ stuck } = line);
        end('silent');
      }
      onLine(line);
    },
    onFlood: () => end('output-limit'),
  });
  const stop = (): void => end('stopped');
  if (running.size === 0) process.once('exit', stopAll);
  running.add(stop);

  const ended = new Promise<Ending>((resolve) => {
    child.once('error', () => (cause ??= 'crashed'));
    child.once('close', () => {
      clearInterval(poll);
      clearTimeout(lastWord);
      running.delete(stop);
      if (running.size === 0) process.off('exit', stopAll);
      // What it may have started and left behind.
      killGroup(child);
      const kind = cause ?? (over ? 'over' : crashKind(output.tail()));
      resolve({ kind, output: output.tail(), ...(over && { over }), ...(stuck && { stuck }) });
    });
  });
  // A child that died early can't take its job; `ended` tells.
  child.stdin.on('error', () => undefined);
  const write = (line: string): void => void child.stdin.write(`${line}\n`);
  return {
    pid: child.pid,
    give: (job) => {
      silence.expect(true);
      write(JSON.stringify(job));
    },
    poise: (job) => write(JSON.stringify({ ...job, waits: true } satisfies Job)),
    practise: () => write(PRACTISE),
    go: () => {
      silence.expect(true);
      write(GO);
    },
    stop,
    ended,
  };
}

function watchOutput(child: ChildProcess, limits: Limits, onFlood: () => void) {
  let tail = '';
  let bytes = 0;
  for (const stream of [child.stdout, child.stderr]) {
    stream?.setEncoding('utf8').on('data', (chunk: string) => {
      bytes += Buffer.byteLength(chunk);
      tail = (tail + chunk).slice(-TAIL_CHARACTERS);
      if (bytes > limits.outputBytesMax) onFlood();
    });
  }
  return { tail: () => tail };
}

/** Without a closing line: V8 prints why it gave up before it aborts. */
function crashKind(output: string): 'memory' | 'crashed' {
  return /heap out of memory|ERR_WORKER_OUT_OF_MEMORY/.test(output) ? 'memory' : 'crashed';
}

function killGroup(child: ChildProcess): void {
  if (child.pid === undefined) return;
  try {
    process.kill(-child.pid, 'SIGKILL');
  } catch {
    // The group is gone already, or the system has no groups.
    child.kill('SIGKILL');
  }
}

/** The same everywhere: neither the machine's language nor its time zone may change a verdict. */
function childEnvironment(): NodeJS.ProcessEnv {
  const kept = Object.entries(process.env).filter(
    // Node reads certificates before anything else, which triples its start; the child talks to nobody.
    ([name]) => name !== 'NODE_OPTIONS' && name !== 'NODE_EXTRA_CA_CERTS' && !name.startsWith('VITEST'),
  );
  return { ...Object.fromEntries(kept), TZ: 'UTC', LC_ALL: 'C', NODE_ENV: 'test' };
}

/** What isn't a line of ours is left out: it can't count as a pass. */
function parseLine(text: string): ChildLine | null {
  try {
    const value: unknown = JSON.parse(text);
    return typeof value === 'object' && value !== null && 'kind' in value ? (value as ChildLine) : null;
  } catch {
    return null;
  }
}
