import '../../protocols/index.ts';
import { Console } from 'node:console';
import { join } from 'node:path';
import { LINE_CHARACTERS_MAX, readLines } from '../../grading/isolate/read-lines.ts';
import { exitCodes, type ExitCode } from '../../grading/results/exit-code.ts';
import { importCompiled, loadersOf, type CompiledParts } from '../../grading/runner/compile/import-compiled.ts';
import type { OpenNode } from '../../harness/cluster/hosted-node.ts';
import { disableStepLimits } from '../../harness/cluster/step-limits.ts';
import { urlOfInstance } from '../../harness/suite/binding.ts';
import { RealmCodeHost } from '../../harness/suite/realm-code-host.ts';
import { formatLoadFault } from './format-fault.ts';
import { openNodeDisk } from './node-disk.ts';
import { NodeSession } from './node-session.ts';
import { realTime, slowTime, type SlowClock } from './real-time.ts';

export interface NodeSettings {
  /** The folder for the disk file, which is named after the server. */
  readonly dir: string;
  /** Whether to keep existing disk contents. Maelstrom expects each test to start with empty stores. */
  readonly keepsDisk: boolean;
  readonly seed: number;
  readonly clock?: SlowClock | undefined;
}

/**
 * Runs a task's node on standard input and output until the input ends. The compiled files may be deleted once
 * `onLoaded` is called.
 */
export async function runTaskNode(
  code: CompiledNodeCode,
  settings: NodeSettings,
  onLoaded: () => void = () => undefined,
): Promise<ExitCode> {
  const outputClosed = new AbortController();
  const stdio = takeOverStdio(() => outputClosed.abort());
  process.setSourceMapsEnabled(true);
  // The host runs the code in this process. It can load several numbered module instances; only instance 0 is used.
  const host = hostInRealm(code);
  const fault = await host.load(0);
  onLoaded();
  if (fault) {
    stdio.log(formatLoadFault(fault));
    return exitCodes.notLoaded;
  }
  return serve({ open: (init) => host.openNode(0, init), stdio, settings, outputClosed: outputClosed.signal });
}

export interface ServeOptions {
  /** Creates the node that runs the task's code. */
  readonly open: OpenNode;
  readonly stdio: Stdio;
  readonly settings: NodeSettings;
  readonly outputClosed?: AbortSignal;
}

/** Runs a node session on standard input until it ends, and returns the exit code. */
export async function serve({ open, stdio, settings, outputClosed }: ServeOptions): Promise<ExitCode> {
  const { dir, keepsDisk, seed, clock } = settings;
  const session = new NodeSession({
    open,
    openDisk: (node) => openNodeDisk(dir, node, keepsDisk),
    seed,
    time: clock ? slowTime(clock) : realTime,
    send: (line) => stdio.writeLine(line),
    log: stdio.log,
  });
  readLines(process.stdin, {
    onLine: (line) => session.receive(line),
    onFlood: () => stdio.log(`Ignored a line of more than ${LINE_CHARACTERS_MAX} characters.`),
    onEnd: () => session.close(),
  });
  outputClosed?.addEventListener('abort', () => session.close());
  const end = await session.ended;
  process.stdin.destroy();
  if (end.kind === 'closed') return exitCodes.passed;
  stdio.log(end.message);
  return end.kind === 'fault' ? exitCodes.failed : exitCodes.usage;
}

/** The default folder for node disks. */
export function nodeFolder(root: string): string {
  return join(root, '.grade', 'node');
}

/**
 * The compiled code for a task's node. `submission` is the URL of the learner's compiled module. The node's other
 * modules come from the learner's earlier solutions (`own`) or the reference solutions (`references`).
 */
export interface CompiledNodeCode extends CompiledParts {
  readonly task: string;
  /** Name of the node module that the task implements. */
  readonly part: string;
  readonly exports: readonly string[];
  readonly submissionFile: string;
  readonly submission: string;
}

/**
 * Creates a code host, which loads the compiled code and creates nodes from it. This one runs the code in the current
 * JavaScript realm, without a sandbox.
 */
function hostInRealm({ references, own, submission, ...taskInfo }: CompiledNodeCode): RealmCodeHost {
  disableStepLimits();
  return new RealmCodeHost({
    ...taskInfo,
    submission: (instance) => importCompiled(urlOfInstance(submission, instance)),
    ...loadersOf({ references, ...(own && { own }) }),
  });
}

export interface Stdio {
  /** Writes a line to the real standard output. */
  readonly writeLine: (line: string) => void;
  /** Writes a line to standard error. */
  readonly log: (line: string) => void;
}

/**
 * Reserves standard output for the protocol by redirecting `console` and `process.stdout.write` to standard error.
 * Calls `onReaderGone` if either stream fails, as when its reader exits.
 */
export function takeOverStdio(onReaderGone: () => void): Stdio {
  const { stdout, stderr } = process;
  const write = stdout.write.bind(stdout);
  for (const stream of [stdout, stderr]) {
    stream.removeAllListeners('error');
    stream.on('error', onReaderGone);
  }
  stdout.write = stderr.write.bind(stderr);
  globalThis.console = new Console(stderr, stderr);
  return {
    writeLine: (line) => {
      write(`${line}\n`);
    },
    log: (line) => {
      stderr.write(`${line}\n`);
    },
  };
}
