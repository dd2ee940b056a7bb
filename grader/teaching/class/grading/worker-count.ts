import { availableParallelism, totalmem } from 'node:os';
import { defaultLimits } from '../../../grading/runner/limits.ts';

const MIB = 1024 * 1024;
/** For the command itself, which keeps the class's results in memory. */
const RESERVED_BYTES = 512 * MIB;
/** A sandbox at its limit, and a suite process of the usual size. */
const WORKER_BYTES = (defaultLimits.hostMbMax + 256) * MIB;

/** How many batches to grade at once. A container may see all the cores of its host, but get little of its memory. */
export function countWorkers(cores = availableParallelism(), machineBytes = totalmem()): number {
  // Without a limit, this is 0 or about 2^64.
  const bytes = Math.min(machineBytes, process.constrainedMemory() || Infinity);
  return Math.max(1, Math.min(cores, Math.floor((bytes - RESERVED_BYTES) / WORKER_BYTES)));
}
