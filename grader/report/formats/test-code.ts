import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { parseManifest, PUBLIC_SUITES } from '../../workbook/manifest.ts';
import type { Results } from '../../results/model.ts';
import { escapeText } from '../../support/escape.ts';
import { shortId } from '../../workbook/task-id.ts';

/** What tests do, by task and name, each as its suite has it. Of public suites alone, and nothing where they are sealed. */
export type TestCode = ReadonlyMap<string, string>;

export function testKey(task: string, name: string): string {
  return `${shortId(task)}: ${name}`;
}

export async function testCodeOf({ tasks }: Results, root: string): Promise<TestCode> {
  const found = await Promise.all(tasks.map(({ task }) => codeIn(join(root, 'tasks', task), task)));
  return new Map(found.flat());
}

async function codeIn(folder: string, task: string): Promise<readonly (readonly [key: string, code: string])[]> {
  const manifest = parseManifest(await textOf(join(folder, 'task.json')));
  const suites = 'title' in manifest ? (manifest.publicSuites ?? PUBLIC_SUITES) : [];
  const texts = (await Promise.all(suites.map((suite) => textOf(join(folder, 'hidden', `${suite}.test.ts`))))).filter(
    (text) => text !== '',
  );
  if (texts.length === 0) return [];
  const { bodiesIn } = await import('./test-bodies.ts');
  return texts.flatMap(bodiesIn).map(([name, body]) => [testKey(task, escapeText(name)), escapeText(body)] as const);
}

function textOf(file: string): Promise<string> {
  return readFile(file, 'utf8').catch(() => '');
}
