import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { stubPlatform } from '../../testing/stub-platform.ts';
import { sandboxedHost } from './sandbox.ts';

test.each([
  ['darwin', 'On macOS, grade with Docker or Podman'],
  ['win32', 'On Windows, grade in WSL 2'],
] as const)('on %s, the refusal names a safe way and its section of the manual', async (name, way) => {
  stubPlatform({ name, hasNamespaces: false });
  const host = await sandboxedHost('host.mjs');
  const refusal = 'refusal' in host ? host.refusal : '';
  expect(refusal).toContain(way);
  const [, section = '', page = ''] = /see "(.+?)" in (\S+\.md)/.exec(refusal) ?? [];
  expect(readFileSync(join(import.meta.dirname, '../../..', page), 'utf8')).toContain(`\n## ${section}\n`);
});
