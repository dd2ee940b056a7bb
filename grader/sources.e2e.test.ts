import { spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';

const root = fileURLToPath(new URL('..', import.meta.url));

// These checks run as tests, so that `npm test -- <filter>` skips them.
test.each(['types', 'lint', 'format:check'])('npm run %s passes', { timeout: 600_000 }, (script) => {
  const { status, stdout, stderr } = spawnSync(`npm run ${script}`, { cwd: root, shell: true, encoding: 'utf8' });
  expect(status, stdout + stderr).toBe(0);
});
