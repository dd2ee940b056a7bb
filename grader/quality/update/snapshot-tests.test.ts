import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { scratchFolder } from '../../testing/scratch.ts';
import { findSnapshotTests } from './snapshot-tests.ts';

const calling = (matcher: string): string => `expect(1).${matcher}();`;

test('finds the tests that call a snapshot matcher, directly or through helpers', () => {
  const root = scratchFolder();
  mkdirSync(join(root, 'grader/testing'), { recursive: true });
  const files = {
    'inline.slow.test.ts': calling('toMatchInlineSnapshot'),
    'thrown.test.ts': calling('toThrowErrorMatchingInlineSnapshot'),
    'indirect.test.ts': "import { outer } from './testing/outer.ts';",
    'plain.test.ts': calling('toBeDefined'),
    'testing/outer.ts': "export { inner as outer } from '../testing/inner.ts';",
    'testing/inner.ts': calling('toMatchFileSnapshot'),
  };
  for (const [path, text] of Object.entries(files)) writeFileSync(join(root, 'grader', path), text);
  expect(findSnapshotTests(root)).toEqual([
    'grader/indirect.test.ts',
    'grader/inline.slow.test.ts',
    'grader/thrown.test.ts',
  ]);
});
