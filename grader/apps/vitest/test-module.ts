import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { ManifestTest, Task } from '../../grading/results/model.ts';
import { titleOf } from '../../grading/results/test-title.ts';
import { listFiles } from '../../grading/cache/snapshot.ts';
import { findSuite } from './find-suite.ts';

export interface TestModule {
  readonly code: string;
  /** The files after whose change Vitest must run the module again. */
  readonly inputs: readonly string[];
}

/**
 * Generates the module that Vitest runs in place of a hidden suite. Each test keeps its line and has a literal title,
 * because editors find tests by parsing this code, and select them by line.
 */
export async function generateTestModule(root: string, file: string, bindingUrl: string): Promise<TestModule> {
  const { task, tests } = await findSuite(root, file);
  const sourceLines = (await readFile(file, 'utf8')).split('\n');
  const lines = sourceLines.map(() => '');
  lines[0] = [
    "import { beforeAll, test } from 'vitest';",
    `import { bindSuiteFile } from ${JSON.stringify(bindingUrl)};`,
    `const bound = bindSuiteFile(${JSON.stringify(root)}, ${JSON.stringify(file)});`,
    // The runner has its own limits, so the hook needs no timeout.
    "beforeAll(({}, { tasks }) => bound.grade(tasks.filter(({ mode }) => mode !== 'skip').map(({ name }) => name)), 0);",
  ].join(' ');
  for (const test of tests) {
    const declaration = `test(${JSON.stringify(titleOf(test))}, () => bound.assertPassed(${JSON.stringify(test.name)}));`;
    const index = lineIndexOf(test, sourceLines);
    lines[index] = (lines[index] ?? '') + declaration;
  }
  return { code: lines.join('\n'), inputs: inputsOf(task) };
}

/** Returns the learner's files, the list of tests, and the suites' helpers. */
function inputsOf(task: Task): readonly string[] {
  return [
    ...[task, ...(task.own ?? [])].map(({ submission }) => submission),
    join(task.folder, 'task.json'),
    ...listFiles(join(task.folder, 'hidden')).filter((path) => !path.endsWith('.test.ts')),
  ];
}

/** Finds the line that has the test's title or name as a string. A computed title gets the last line. */
function lineIndexOf(test: ManifestTest, lines: readonly string[]): number {
  const literals = [titleOf(test), test.name].flatMap((text) => [`'${text}'`, `"${text}"`, `\`${text}\``]);
  const matching = lines.filter((line) => literals.some((literal) => line.includes(literal)));
  const line = matching.find((one) => one.includes('test(')) ?? matching[0];
  return line === undefined ? lines.length - 1 : lines.indexOf(line);
}
