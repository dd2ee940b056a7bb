import { syncBuiltinESMExports } from 'node:module';
import os from 'node:os';

/** Sets the number of cores that the grader sees in this process. Its child processes see them all. */
export function setCores(count: number): void {
  os.availableParallelism = (): number => count;
  syncBuiltinESMExports();
}
