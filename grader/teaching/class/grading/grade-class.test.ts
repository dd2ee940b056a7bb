import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { scratchFolder } from '../../../testing/scratch.ts';
import { gradeClass, type ClassRequest, type GradingFailure } from './grade-class.ts';
import { removeDrafts } from '../storage/put-file.ts';
import { readSettings } from '../storage/settings.ts';
import { mergeTimes } from './stopwatch.ts';
import type { StoredSubmission } from '../storage/stored.ts';
import { readOutputFiles, writeSubmissions, requestFor } from '../../../testing/class/fake-class.ts';

const classFolder = scratchFolder();
writeSubmissions(classFolder, { ada: ['a', 'aa'], bob: ['b'], cem: ['c', 'cc'], dan: ['d'], eve: ['e', 'ee'] });

function grade(request: ClassRequest, signal = new AbortController().signal): Promise<readonly GradingFailure[]> {
  return gradeClass(request, { signal, onDone: () => undefined });
}

test('an interrupted run resumes with the missing results and writes identical files', async () => {
  const baseline = scratchFolder();
  expect(await grade(await requestFor(classFolder, baseline))).toEqual([]);

  const out = scratchFolder();
  const interrupt = new AbortController();
  const request = await requestFor(classFolder, out);
  let runs = 0;
  const first = {
    ...request,
    run: async (...args: Parameters<ClassRequest['run']>) => {
      if (++runs === 3) interrupt.abort();
      return request.run(...args);
    },
  };
  await grade(first, interrupt.signal);
  const storedCount = Object.keys(readOutputFiles(out)).length;
  expect(storedCount).toBeGreaterThan(0);
  expect(storedCount).toBeLessThan(5);

  // Simulate a temporary file left by a killed grader and a file truncated by a power loss.
  writeFileSync(join(out, 'results/ada.json.123-4.draft'), '{');
  writeFileSync(join(out, 'results/bob.json'), '{ "version"');
  await removeDrafts(out);
  const gradedSources: string[] = [];
  await grade(await requestFor(classFolder, out, gradedSources));
  expect(gradedSources.length).toBeLessThan(8);
  expect(readOutputFiles(out)).toEqual(readOutputFiles(baseline));
  await grade(await requestFor(classFolder, out, gradedSources));
  expect(gradedSources.length).toBeLessThan(8);
});

test('regrades when the submission, the suite or the seed changes', async () => {
  const [folder, out] = [scratchFolder(), scratchFolder()];
  writeSubmissions(folder, { ada: ['a', 'aa'], bob: ['b'] });
  const gradedSources: string[] = [];
  await grade(await requestFor(folder, out, gradedSources));
  writeSubmissions(folder, { ada: ['better'] });
  await grade(await requestFor(folder, out, gradedSources));
  expect(gradedSources.splice(0)).toEqual(expect.arrayContaining(['a', 'aa', 'b', 'better']));
  const request = await requestFor(folder, out, gradedSources);
  await grade({ ...request, suiteFingerprints: new Map([...request.suiteFingerprints, ['task-02-two', 'mended']]) });
  expect(gradedSources.splice(0)).toEqual(['aa']);
  await grade({ ...request, options: { firstSeed: 8, seeds: null } });
  expect(gradedSources.sort()).toEqual(['aa', 'b', 'better']);
});

test('regrades results stored by an earlier version and writes identical files', async () => {
  const [baseline, out] = [scratchFolder(), scratchFolder()];
  await grade(await requestFor(classFolder, baseline));
  await grade(await requestFor(classFolder, out));
  // An earlier version's result has different fingerprints, and no names or notes.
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
  const gradedSources: string[] = [];
  await grade(await requestFor(classFolder, out, gradedSources));
  expect(gradedSources).toEqual(['a', 'aa']);
  expect(readOutputFiles(out)).toMatchObject(readOutputFiles(baseline));
});

test('times.csv keeps only the latest row of a regraded submission', async () => {
  const out = scratchFolder();
  writeFileSync(
    join(out, 'times.csv'),
    '"seconds","task","submission"\r\n20,"task-01-one","ada"\r\n3,"task-01-one","bob"\r\n2,"task-01-one","ada"\r\n',
  );
  await mergeTimes([out], out);
  expect(readFileSync(join(out, 'times.csv'), 'utf8')).toBe(
    '"seconds","task","submission"\r\n3,"task-01-one","bob"\r\n2,"task-01-one","ada"\r\n',
  );
});

test('a submission that causes a grader error does not affect the others', async () => {
  const [folder, out] = [scratchFolder(), scratchFolder()];
  writeSubmissions(folder, { ada: ['a'], bob: ['spoils the judge'], cem: ['c'] });
  expect(await grade({ ...(await requestFor(folder, out)), concurrency: 1 })).toEqual([
    { id: 'bob', why: 'Its tests ended without a verdict.' },
  ]);
  expect(Object.keys(readOutputFiles(out))).toEqual(['results/ada.json', 'results/cem.json']);
});

test('concurrent graders in one folder write the same files as a single grader', async () => {
  const [baseline, out] = [scratchFolder(), scratchFolder()];
  await grade(await requestFor(classFolder, baseline));
  await Promise.all(
    [1, 2, 3].map(async () => {
      await removeDrafts(out);
      await grade(await requestFor(classFolder, out));
    }),
  );
  expect(readOutputFiles(out)).toEqual(readOutputFiles(baseline));
});

test("stops with an error if a result can't be stored", async () => {
  const out = scratchFolder();
  writeFileSync(join(out, 'results'), '');
  await expect(grade(await requestFor(classFolder, out))).rejects.toThrow(/results.* can't be written \(\w+\)/);
});
