import { chmodSync, mkdtempSync, realpathSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onFileFinished } from './cleanup.ts';

/** A temporary folder that is gone when the test file is over. */
export function scratchFolder(name = 'scratch-'): string {
  const folder = mkdtempSync(join(realpathSync(tmpdir()), name));
  onFileFinished(() => {
    chmodSync(folder, 0o755);
    rmSync(folder, { recursive: true, force: true });
  });
  return folder;
}
