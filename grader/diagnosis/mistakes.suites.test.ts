import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, describe, expect, test } from 'vitest';
import { referenceIn, referencesIn } from '../workbook/reference-in.ts';
import { loadMistakes } from './load-mistakes.ts';
import type { CodeSignal } from './mistake.ts';
import { readCode } from './syntax/read-code.ts';
import { solutionFolder } from '../workbook/task-folders.ts';

const root = fileURLToPath(new URL('../..', import.meta.url));
const mistakes = await loadMistakes(root);
const patterns = mistakes.flatMap(({ id, task, signals = [] }) =>
  signals.filter((signal): signal is CodeSignal => signal.kind === 'code').map((signal) => ({ id, task, signal })),
);

const parsed = new Map<string, ReturnType<typeof readCode>>();

/** Many patterns are tried on each design, so it is parsed once. */
function parseDesign(path: string) {
  const code = parsed.get(path) ?? readCode(readFileSync(join(root, path), 'utf8'));
  parsed.set(path, code);
  return code;
}

afterAll(() => parsed.clear());

describe.each(patterns)('the code pattern of $id: $signal.says', ({ task, signal }) => {
  test.each(signal.examples.wrong)('matches %s', (source) => {
    expect(signal.find(readCode(source))?.line).toBeDefined();
  });

  test.each(signal.examples.right)('does not match %s', (source) => {
    expect(signal.find(readCode(source))?.line).toBeUndefined();
  });

  // A signal against a mistake may well be found in correct code.
  test.each(signal.weight > 0 ? designPaths(task) : [])('matches nothing in the correct design %s', (path) => {
    expect(signal.find(parseDesign(path))?.line).toBeUndefined();
  });
});

/** Returns the paths of a task's reference and accepted designs, or those of all tasks for null. */
function designPaths(task: string | null): readonly string[] {
  const folders = task === null ? [...referencesIn(root).keys()] : [task];
  return folders.flatMap((folder) => {
    const path = solutionFolder(folder);
    const accepted = `${path}/accepted`;
    const others = readdirSync(join(root, path)).includes('accepted') ? readdirSync(join(root, accepted)) : [];
    const reference = referenceIn(root, folder);
    return [
      ...(reference === null ? [] : [reference.slice(root.length)]),
      ...others.map((name) => `${accepted}/${name}`),
    ];
  });
}
