import { mkdtempSync, readdirSync, realpathSync, rmSync } from 'node:fs';
import { hostname, tmpdir } from 'node:os';
import { join } from 'node:path';
import { isProcessAlive } from '../../base/system/is-process-alive.ts';

/** Includes the host name, because machines that share a temporary folder can't see each other's processes. */
const PREFIX = `grade-${hostname().replaceAll(/[^\w-]/g, '_')}-`;

/** Creates a temporary folder for compiled files, with this process's id in its name. */
export function newWorkFolder(): string {
  return mkdtempSync(join(realpathSync(tmpdir()), `${PREFIX}${process.pid}-`));
}

/** Removes the work folders of killed graders, which may contain students' code. */
export function removeAbandoned(): void {
  const temporary = realpathSync(tmpdir());
  for (const name of readdirSync(temporary)) {
    const pid = name.startsWith(PREFIX) ? Number(/^(\d+)-\w+$/.exec(name.slice(PREFIX.length))?.[1]) : NaN;
    if (pid > 0 && !isProcessAlive(pid)) rmSync(join(temporary, name), { recursive: true, force: true });
  }
}
