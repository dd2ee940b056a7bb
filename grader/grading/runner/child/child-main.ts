import { Worker } from 'node:worker_threads';
import { signalGroup } from '../../../base/system/platform.ts';
import { REPORT_HANG, type Job } from '../job.ts';
import { locateHang } from './locate-hang.ts';
import { writeLine } from './write-line.ts';

/**
 * Entry point of the child process that runs test suites. The first line on stdin is the job, which runs in a worker
 * thread; later lines are commands (see job.ts). A process runs only one job, so the code under test can't affect later
 * runs.
 */

// The thread starts before the job arrives, so that it loads the harness while the grader compiles the suites.
const thread = new Worker(new URL('./suites-thread.js', import.meta.url));
thread.on('error', (error: NodeJS.ErrnoException) => {
  // Send the final message on the dead thread's behalf.
  writeLine({
    kind: 'final',
    died: error.code === 'ERR_WORKER_OUT_OF_MEMORY' ? 'memory' : 'crashed',
    suiteLoadErrors: [],
  });
  process.exit(1);
});
thread.on('exit', () => process.exit(0));

// Importing `node:process` would evaluate all its lazy properties, which takes tens of milliseconds.
const { stdin } = process;
let received = '';
let hasJob = false;
stdin.setEncoding('utf8');
stdin.on('data', (chunk: string) => {
  received += chunk;
  for (let end = received.indexOf('\n'); end >= 0; end = received.indexOf('\n')) {
    const line = received.slice(0, end);
    received = received.slice(end + 1);
    // A spare process (spawn-child.ts) starts before the work folder exists, so it enters that folder now. Otherwise
    // graded code that writes to a relative path would write into the workbook.
    if (!hasJob) process.chdir((JSON.parse(line) as Job).folder);
    hasJob = true;
    if (line === REPORT_HANG) locateHang((hangReport) => writeLine({ kind: 'stuck', hangReport }));
    else thread.postMessage(line);
  }
});
// The end of stdin means that the grader has exited. Leave no orphan, including a code host that hangs.
stdin.on('end', () => {
  signalGroup(process.pid, 'SIGKILL');
  process.exit(1);
});
