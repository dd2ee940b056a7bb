import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import glob from 'fast-glob';
import { expect, test } from 'vitest';
import { scratchFolder } from '../../testing/scratch.ts';
import { findSnapshotTests, SNAPSHOT_CALL } from './snapshot-tests.ts';

const calling = (name: string): string => `${name}();`;

test('a step runs only those of its tests that write a snapshot', () => {
  const root = scratchFolder();
  const files = {
    'inline.slow.test.ts': calling('expect(1).toMatchInlineSnapshot'),
    'thrown.test.ts': calling('expect(1).toThrowErrorMatchingInlineSnapshot'),
    'plain.test.ts': calling('expect(1).toBeDefined'),
    'tools/lessons/examples/drawn.test.ts': calling('expectFigure'),
    'tools/quiz/writer.slow.test.ts': calling('expect(1).toMatchFileSnapshot'),
    'tools/quiz/reader.slow.test.ts': "import { FIGURES_FOLDER } from '../lessons/figures/expect-figure.ts';",
  };
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(root, 'grader', path)), { recursive: true });
    writeFileSync(join(root, 'grader', path), text);
  }
  expect(findSnapshotTests(root, 'snapshots')).toEqual(['grader/thrown.test.ts']);
  expect(findSnapshotTests(root, 'slow-snapshots')).toEqual(['grader/inline.slow.test.ts']);
  expect(findSnapshotTests(root, 'figures')).toEqual(['grader/tools/lessons/examples/drawn.test.ts']);
  expect(findSnapshotTests(root, 'quiz')).toEqual(['grader/tools/quiz/writer.slow.test.ts']);
});

test('no helper takes a snapshot that an update would miss', () => {
  const cwd = join(import.meta.dirname, '../..');
  const helpers = glob
    .sync('**/*.{ts,tsx}', { cwd, ignore: ['**/node_modules', '**/*.test.ts'] })
    .filter((path) => SNAPSHOT_CALL.test(readFileSync(join(cwd, path), 'utf8')));
  expect(helpers, 'Move the call into the test, or add the helper to SNAPSHOT_CALL').toEqual([
    'tools/lessons/figures/expect-figure.ts',
  ]);
});
