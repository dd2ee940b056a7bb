import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { scratchFolder } from '../testing/scratch.ts';
import { gradeClass, type ClassRequest, type Unjudged } from './grade-class.ts';
import { removeDrafts } from './put-file.ts';
import { readSettings } from './settings.ts';
import { gatherTimes } from './stopwatch.ts';
import type { StoredSubmission } from './stored.ts';
import { bytesOf, handIn, requestFor } from './testing/fake-class.ts';

const class_ = scratchFolder();
handIn(class_, { ada: ['a', 'aa'], bob: ['b'], cem: ['c', 'cc'], dan: ['d'], eve: ['e', 'ee'] });

function grade(request: ClassRequest, signal = new AbortController().signal): Promise<readonly Unjudged[]> {
  return gradeClass(request, { signal, onDone: () => undefined });
}

test('what is missing is graded and nothing else, and it comes to the same bytes', async () => {
  const whole = scratchFolder();
  expect(await grade(await requestFor(class_, whole))).toEqual([]);

  const out = scratchFolder();
  const interrupt = new AbortController();
  const request = await requestFor(class_, out);
  let runs = 0;
  const first = {
    ...request,
    run: async (...args: Parameters<ClassRequest['run']>) => {
      if (++runs === 3) interrupt.abort();
      return request.run(...args);
    },
  };
  await grade(first, interrupt.signal);
  const kept = Object.keys(bytesOf(out)).length;
  expect(kept).toBeGreaterThan(0);
  expect(kept).toBeLessThan(5);

  // A grader that is killed leaves a draft, and perhaps half a file of a system that lost power.
  writeFileSync(join(out, 'results/ada.json.123-4.draft'), '{');
  writeFileSync(join(out, 'results/bob.json'), '{ "version"');
  await removeDrafts(out);
  const judged: string[] = [];
  await grade(await requestFor(class_, out, judged));
  expect(judged.length).toBeLessThan(8);
  expect(bytesOf(out)).toEqual(bytesOf(whole));
  await grade(await requestFor(class_, out, judged));
  expect(judged.length).toBeLessThan(8);
});

test('an improved submission is graded again, and so is whatever another suite or seed would judge', async () => {
  const [folder, out] = [scratchFolder(), scratchFolder()];
  handIn(folder, { ada: ['a', 'aa'], bob: ['b'] });
  const judged: string[] = [];
  await grade(await requestFor(folder, out, judged));
  handIn(folder, { ada: ['better'] });
  await grade(await requestFor(folder, out, judged));
  expect(judged.splice(0)).toEqual(expect.arrayContaining(['a', 'aa', 'b', 'better']));
  const request = await requestFor(folder, out, judged);
  await grade({ ...request, suites: new Map([...request.suites, ['task-02-two', 'mended']]) });
  expect(judged.splice(0)).toEqual(['aa']);
  await grade({ ...request, options: { firstSeed: 8, seeds: null } });
  expect(judged.sort()).toEqual(['aa', 'b', 'better']);
});

test('a class that an earlier version has graded goes on in this one, and comes to the same bytes', async () => {
  const [whole, out] = [scratchFolder(), scratchFolder()];
  await grade(await requestFor(class_, whole));
  await grade(await requestFor(class_, out));
  // It knew other suites, and neither names nor notes.
  const file = join(out, 'results/ada.json');
  const { version, id, problem, ignored, tasks } = JSON.parse(readFileSync(file, 'utf8')) as StoredSubmission & {
    version: number;
  };
  writeFileSync(
    file,
    JSON.stringify({
      version,
      id,
      problem,
      ignored,
      tasks: tasks.map((task) => ({ ...task, suites: 'former', print: 'former' })),
    }),
  );
  const settings = {
    format: 'the-consensus/class',
    version: 1,
    firstSeed: 7,
    seeds: null,
    tasks: ['task-01-one'],
    shard: null,
    submissions: ['ada'],
    refused: [],
  };
  writeFileSync(join(out, 'class.json'), JSON.stringify(settings));
  expect(await readSettings(out)).toMatchObject({ firstSeed: 7, submissions: ['ada'] });
  const judged: string[] = [];
  await grade(await requestFor(class_, out, judged));
  expect(judged).toEqual(['a', 'aa']);
  expect(bytesOf(out)).toMatchObject(bytesOf(whole));
});

test('who was graded twice has one line in the table of times, the later one', async () => {
  const out = scratchFolder();
  writeFileSync(
    join(out, 'times.csv'),
    '"seconds","task","submission"\r\n20,"task-01-one","ada"\r\n3,"task-01-one","bob"\r\n2,"task-01-one","ada"\r\n',
  );
  await gatherTimes([out], out);
  expect(readFileSync(join(out, 'times.csv'), 'utf8')).toBe(
    '"seconds","task","submission"\r\n3,"task-01-one","bob"\r\n2,"task-01-one","ada"\r\n',
  );
});

test('whoever spoils the judge is tried alone, and costs nobody else a result', async () => {
  const [folder, out] = [scratchFolder(), scratchFolder()];
  handIn(folder, { ada: ['a'], bob: ['spoils the judge'], cem: ['c'] });
  expect(await grade({ ...(await requestFor(folder, out)), lanes: 1 })).toEqual([
    { id: 'bob', why: 'Its tests ended without a verdict.' },
  ]);
  expect(Object.keys(bytesOf(out))).toEqual(['results/ada.json', 'results/cem.json']);
});

test('two graders in one folder come to the same', async () => {
  const [whole, out] = [scratchFolder(), scratchFolder()];
  await grade(await requestFor(class_, whole));
  await Promise.all(
    [1, 2, 3].map(async () => {
      await removeDrafts(out);
      await grade(await requestFor(class_, out));
    }),
  );
  expect(bytesOf(out)).toEqual(bytesOf(whole));
});

test('where a result can’t be stored, the grading ends and says so', async () => {
  const out = scratchFolder();
  writeFileSync(join(out, 'results'), '');
  await expect(grade(await requestFor(class_, out))).rejects.toThrow(/results.* can't be written \(\w+\)/);
});
