import { stdin } from 'node:process';
import { Worker } from 'node:worker_threads';
import { WHAT_HANGS, type Job } from './job.ts';
import { findWhatHangs } from './what-hangs.ts';
import { writeLine } from './write-line.ts';

/**
 * Entry of the process that runs the suites. On standard input it is told its job; for one that waits it gets everything
 * ready, practises if it is told to, and begins when it is told to go. It is killed when stuck, and runs one job only: so
 * no run knows anything of the one before, whatever the code has done to its process.
 */

function start(job: Job): Worker {
  const thread = new Worker(new URL('./suites-thread.js', import.meta.url), { workerData: job });
  thread.on('error', (error: NodeJS.ErrnoException) => {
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
    else if (line === WHAT_HANGS) findWhatHangs((stuck) => writeLine({ kind: 'stuck', stuck }));
    else thread.postMessage(line);
  }
});
// The grader holds the other end: when it is gone, nobody would ever kill this process.
stdin.on('end', () => process.exit(1));
