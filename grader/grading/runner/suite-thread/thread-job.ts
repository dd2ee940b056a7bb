import { once } from 'node:events';
import { parentPort, receiveMessageOnPort } from 'node:worker_threads';
import type { Job } from '../job.ts';
import type { CommandSource } from './suite-environment.ts';

let job: Job | undefined;

/** Waits for the suite thread's job, which is the first message from the child's main thread. */
export async function receiveJob(): Promise<Job> {
  if (!parentPort) throw new Error('Suites must run in a worker thread.');
  const [line] = (await once(parentPort, 'message')) as [string];
  job = JSON.parse(line) as Job;
  return job;
}

export function currentJob(): Job {
  if (!job) throw new Error('The suite thread has not received its job.');
  return job;
}

/** The commands that the child's main thread forwards to the suite thread. */
export const threadCommands: CommandSource = {
  listen: (onCommand) => {
    parentPort?.on('message', onCommand);
    return () => void parentPort?.off('message', onCommand);
  },
  poll: () => {
    const next = parentPort && receiveMessageOnPort(parentPort);
    return next ? [next.message as string, ...threadCommands.poll()] : [];
  },
};
