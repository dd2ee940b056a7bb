import { chmodSync, mkdtempSync, realpathSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onFileFinished } from './cleanup.ts';

/** Creates a temporary folder that is removed when the test file finishes. */
export function scratchFolder(name = 'scratch-'): string {
  const folder = mkdtempSync(join(realpathSync(tmpdir()), name));
  onFileFinished(() => {
    chmodSync(folder, 0o755);
    rmSync(folder, { recursive: true, force: true });
  });
  return folder;
}
