import { mkdtempSync, readdirSync, realpathSync, rmSync } from 'node:fs';
import { hostname, tmpdir } from 'node:os';
import { join } from 'node:path';

/** Several machines may share a temporary folder, and know only their own processes. */
const PREFIX = `grade-${hostname().replaceAll(/[^\w-]/g, '_')}-`;

/** A new folder for what a run compiles, which bears the name of this process. */
export function newWorkFolder(): string {
  return mkdtempSync(join(realpathSync(tmpdir()), `${PREFIX}${process.pid}-`));
}

/** Removes the folders of graders that were killed: other people's code lies in them. */
export function removeAbandoned(): void {
  const temporary = realpathSync(tmpdir());
  for (const name of readdirSync(temporary)) {
    const pid = name.startsWith(PREFIX) ? Number(/^(\d+)-\w+$/.exec(name.slice(PREFIX.length))?.[1]) : NaN;
    if (pid > 0 && !isAlive(pid)) rmSync(join(temporary, name), { recursive: true, force: true });
  }
}

function isAlive(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch (error) {
    // Somebody else's process is not ours to ask.
    return (error as NodeJS.ErrnoException).code !== 'ESRCH';
  }
}
