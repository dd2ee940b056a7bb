import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { parseManifest, publicSuitesOf } from '../../../grading/workbook/manifest.ts';
import type { Results } from '../../../grading/results/model.ts';
import { escapeText } from '../../../base/text/escape.ts';
import { shortId } from '../../../grading/workbook/task-names.ts';
import { taskFolder } from '../../../grading/workbook/task-folders.ts';
import { nameOfTest } from '../../../grading/results/test-title.ts';

/**
 * Test source code, keyed by `testKey`. Covers only the suites that `task.json` declares public, and only if they are
 * plain files rather than packed in the learner edition's archive.
 */
export type TestCode = ReadonlyMap<string, string>;

export function testKey(task: string, name: string): string {
  return `${shortId(task)}: ${name}`;
}

export async function readTestCode({ tasks }: Results, root: string): Promise<TestCode> {
  const found = await Promise.all(tasks.map(({ task }) => readTaskTests(join(root, taskFolder(task)), task)));
  return new Map(found.flat());
}

async function readTaskTests(folder: string, task: string): Promise<readonly (readonly [key: string, code: string])[]> {
  const manifest = parseManifest(await readOrEmpty(join(folder, 'task.json')));
  if (!('title' in manifest)) return [];
  const { tests } = manifest;
  const suites = publicSuitesOf(manifest);
  const texts = (
    await Promise.all(suites.map((suite) => readOrEmpty(join(folder, 'hidden', `${suite}.test.ts`))))
  ).filter((text) => text !== '');
  if (texts.length === 0) return [];
  const { bodiesIn } = await import('./test-bodies.ts');
  return texts
    .flatMap(bodiesIn)
    .map(([key, body]) => [testKey(task, escapeText(nameOfTest(key, tests))), escapeText(body)] as const);
}

function readOrEmpty(file: string): Promise<string> {
  return readFile(file, 'utf8').catch(() => '');
}
