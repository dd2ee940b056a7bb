import { openSync, writeSync } from 'node:fs';
import inspector from 'node:inspector';
import { stdin } from 'node:process';
import { pathToFileURL } from 'node:url';
import { watchCalls, countModuleCalls, type CallObserver } from '../../../harness/cluster/calls.ts';
import type { SuiteBinding } from '../../../harness/suite/binding.ts';
import { bindInProcess } from '../suite-thread/bind-in-process.ts';
import { suiteFile, type DebugMode, type Job } from '../job.ts';
import { writeLine } from './write-line.ts';

/**
 * Entry point of the `grade debug` process. It runs the suites on the main thread, where an inspector can reach them,
 * and wraps the learner's functions to count their calls.
 */

/**
 * The generated module whose `callYours` executes a `debugger` statement and then calls
 * the learner's function.
 */
interface BreakpointModule {
  readonly callYours: NonNullable<ReturnType<CallObserver>>;
}

let job: Job | undefined;
const testBodies: (() => Promise<void>)[] = [];

/**
 * Binds a suite to the job's submission at `unitIndex`, counting calls to it and to the learner's earlier solutions
 * (`own`). Called by the generated `#harness/suite` modules.
 */
export function createBinding(unitIndex: number, suiteName: string): SuiteBinding {
  if (!job) throw new Error('There is no job yet.');
  const { own = {}, ...binding } = bindInProcess(job, unitIndex, suiteName, (_test, body) => testBodies.push(body));
  return {
    ...binding,
    submission: async (instance) => countModuleCalls(await binding.submission(instance)),
    own: Object.fromEntries(
      Object.entries(own).map(([folder, { file, load }]) => [
        folder,
        { file, load: async (instance) => countModuleCalls(await load(instance)) },
      ]),
    ),
  };
}

async function runJob(newJob: Job): Promise<void> {
  job = newJob;
  const { debug, units, folder } = newJob;
  if (debug) watchCalls(await observerFor(debug));
  process.setSourceMapsEnabled(true);
  for (const [index, unit] of units.entries()) {
    for (const { name } of unit.suites) await import(pathToFileURL(suiteFile(folder, index, name)).href);
  }
  for (const body of testBodies) await body();
  writeLine({ kind: 'final', suiteLoadErrors: [] });
}

/**
 * Returns the hook that runs before each call to the learner's code. In `count` mode, it writes the number of each
 * step's first call to a file, where it survives a hang. In `stop` mode, it pauses at the chosen call.
 */
async function observerFor(debug: DebugMode): Promise<CallObserver> {
  if (debug.do === 'count') {
    const file = openSync(debug.file, 'w');
    const buffer = Buffer.alloc(8);
    return (callNumber, isFirstInStep) => {
      if (isFirstInStep) buffer.writeDoubleLE(callNumber);
      if (isFirstInStep) writeSync(file, buffer, 0, buffer.length, 0);
      return undefined;
    };
  }
  const { callYours } = (await import(debug.breakpointUrl)) as BreakpointModule;
  return (callNumber) => {
    if (callNumber !== debug.call) return undefined;
    waitForDebugger(debug.port);
    return callYours;
  };
}

/** Opens the inspector only at the target call, so that breakpoints don't fire earlier. */
function waitForDebugger(port: number): void {
  if (inspector.url() === undefined) inspector.open(port, '127.0.0.1');
  const url = inspector.url();
  // A debug job has a single submission, whose index is 0.
  writeLine({ kind: 'waiting', unit: 0, ...(url !== undefined && { url }) });
  if (url === undefined) process.exit(1);
  inspector.waitForDebugger();
}

let received = '';
stdin.setEncoding('utf8');
stdin.on('data', (chunk: string) => {
  received += chunk;
  if (job || !received.endsWith('\n')) return;
  runJob(JSON.parse(received) as Job).then(
    () => process.exit(0),
    (error: unknown) => {
      process.stderr.write(`${String(error)}\n`);
      process.exit(1);
    },
  );
});
// The end of stdin means that the grader has exited. Don't stay behind as an orphan.
stdin.on('end', () => process.exit(1));
