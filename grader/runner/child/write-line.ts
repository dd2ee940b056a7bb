import { writeSync } from 'node:fs';
import { MESSAGE_FD, type ChildLine } from '../job.ts';

/** Sends a message to the parent synchronously, so that a hang or crash right afterwards can't lose it. */
export function writeLine(line: ChildLine): void {
  let rest = Buffer.from(`${JSON.stringify(line)}\n`);
  while (rest.length > 0) rest = rest.subarray(writeSync(MESSAGE_FD, rest));
}
