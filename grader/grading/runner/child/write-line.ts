import { writeAll } from '../../../base/system/write-all.ts';
import { MESSAGE_FD, type ChildLine } from '../job.ts';

/** Sends a message to the parent synchronously, so that a hang or crash right afterwards can't lose it. */
export function writeLine(line: ChildLine): void {
  writeAll(MESSAGE_FD, `${JSON.stringify(line)}\n`);
}
