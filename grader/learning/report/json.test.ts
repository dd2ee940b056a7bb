import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import fg from 'fast-glob';
import { expect, test } from 'vitest';
import { version } from '../../../package.json';
import { isRecord } from '../../harness/kernel/plain.ts';
import { fakeFailure } from '../../testing/fake-failure.ts';
import { parseStoredResult } from '../../tools/gallery/stored-result.ts';
import type { TaskResult } from '../../grading/results/model.ts';
import { everyOutcome } from '../../testing/every-outcome.ts';
import { jsonError, jsonReport } from './json.ts';

const read = (path: string) => readFileSync(join(import.meta.dirname, '../..', path), 'utf8');
const [, manual = ''] = /## Result JSON\n([^]*?)\n## /.exec(read('docs/RESULTS.md')) ?? [];
const graded = fg
  .sync('tools/gallery/**/*.result.json', { cwd: join(import.meta.dirname, '../..') })
  .map((path) => parseStoredResult(read(path)));

function fieldsOf(value: unknown): string[] {
  if (Array.isArray(value)) return value.flatMap(fieldsOf);
  return isRecord(value) ? Object.entries(value).flatMap(([key, one]) => [key, ...fieldsOf(one)]) : [];
}

test('the document has exactly the fields that the manual lists', () => {
  const [first] = everyOutcome.tasks as [TaskResult];
  const transcripts = [{ during: 'a run', seed: 1, events: 1, hash: '', lines: ['S1 starts'], story: [] }];
  const tests = first.tests.map((one) => ({
    ...one,
    transcripts,
    failure: fakeFailure({ summary: '', scenario: 'a run' }),
  }));
  const tasks = [...everyOutcome.tasks, ...graded, { ...first, tests, reference: true as const, withheldPoints: 1 }];
  const documents = [jsonReport({ ...everyOutcome, tasks, graderError: '', interrupted: true }, '/'), jsonError('', 2)];
  const listed = Array.from(manual.matchAll(/^\|[^|]*\| (`.*?) \|/gm), ([, cell = '']) => cell.match(/\w+/g) ?? []);
  expect(new Set(documents.flatMap((text) => fieldsOf(JSON.parse(text))))).toEqual(new Set(listed.flat()));
});

test("the manual's example is a part of a real document", () => {
  const result = parseStoredResult(
    read('tools/gallery/drafts/task-03-commitment/indices-sorted-as-strings.result.json'),
  );
  const example = JSON.parse(/```json\n([^]*?)```/.exec(manual)?.[1] ?? '') as object;
  const tests = result.tests.filter(({ name }) => name === result.counterexample);
  const document: unknown = JSON.parse(jsonReport({ tasks: [{ ...result, tests }] }, '/'));
  expect(document).toMatchObject({ ...example, workbookVersion: version });
});
