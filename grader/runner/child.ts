import { stdin } from 'node:process';
import { Worker } from 'node:worker_threads';
import { signalGroup } from '../support/platform.ts';
import { REPORT_HANG, type Job } from './job.ts';
import { locateHang } from './locate-hang.ts';
import { writeLine } from './write-line.ts';

/**
 * Entry point of the child process that runs test suites. The first line on stdin is the job, which runs in a worker
 * thread; later lines are commands (see job.ts). A process runs only one job, so the code under test can't affect later
 * runs.
 */

function start(job: Job): Worker {
  const thread = new Worker(new URL('./suites-thread.js', import.meta.url), { workerData: job });
  thread.on('error', (error: NodeJS.ErrnoException) => {
    // Send the final message on the dead thread's behalf. `broken` lists suites that failed to load.
    writeLine({ kind: 'over', died: error.code === 'ERR_WORKER_OUT_OF_MEMORY' ? 'memory' : 'crashed', broken: [] });
    process.exit(1);
  });
  thread.on('exit', () => process.exit(0));
  return thread;
}

let received = '';
let thread: Worker | undefined;
stdin.setEncoding('utf8');
stdin.on('data', (chunk: string) => {
  received += chunk;
  for (let end = received.indexOf('\n'); end >= 0; end = received.indexOf('\n')) {
    const line = received.slice(0, end);
    received = received.slice(end + 1);
    if (!thread) thread = start(JSON.parse(line) as Job);
    else if (line === REPORT_HANG) locateHang((stuck) => writeLine({ kind: 'stuck', stuck }));
    else thread.postMessage(line);
  }
});
// The end of stdin means that the grader has exited. Leave no orphan, including a code host that hangs.
stdin.on('end', () => {
  signalGroup(process.pid, 'SIGKILL');
  process.exit(1);
});
