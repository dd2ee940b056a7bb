import { writeSync } from 'node:fs';

/** Writes the whole text to a blocking descriptor. One `writeSync` may write only a part. */
export function writeAll(fd: number, text: string): void {
  let rest = Buffer.from(text);
  while (rest.length > 0) rest = rest.subarray(writeSync(fd, rest));
}
