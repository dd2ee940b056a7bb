import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { strFromU8, unzipSync } from 'fflate';
import { describe, expect, test } from 'vitest';
import { findLosses } from '../../teaching/handout/find-losses.ts';
import { loadHandout } from '../../teaching/handout/load-hand-out.ts';
import { holds } from '../../teaching/class/marking/holds.ts';
import { writeResults } from '../../teaching/class/output/write-results.ts';
import { loadManualMarks } from '../../teaching/class/storage/load-manual-marks.ts';
import { readSettings, type ClassSettings } from '../../teaching/class/storage/settings.ts';
import { readCurrent, readStored } from '../../teaching/class/storage/stored.ts';
import { readScores } from '../class/fake-class.ts';
import { openStoreFolder } from '../../apps/processes/interactive/store-folder.ts';
import { listBackups } from '../../learning/progress/backup.ts';
import { checksumOf, DOWNLOAD_INDEX, loadDownloadIndex } from '../../learning/progress/download-layout.ts';
import { readFailingSeeds } from '../../learning/progress/fuzz-seeds.ts';
import { hintSequenceId, shownLevel, type HintRecord } from '../../learning/progress/hint-level.ts';
import { readHintRecords } from '../../learning/progress/hint-store.ts';
import { readLastResults, readLastRun } from '../../learning/progress/last-run.ts';
import { readPlayedRun, readRunSetup, type PlayedRun } from '../../learning/progress/played-run.ts';
import { readPractice } from '../../learning/progress/practice-store.ts';
import { readProgress } from '../../learning/progress/progress.ts';
import { readSolved } from '../../learning/progress/solved-puzzles.ts';
import { likelyMistakeId } from '../../grading/results/likely-mistake.ts';
import type { TaskResult } from '../../grading/results/model.ts';
import { loadRecords } from '../../learning/study/records.ts';
import { discover } from '../../grading/workbook/discover.ts';
import { fixtureFile, readFixture, RELEASES, RELEASES_WITH_SITE, unpackFixture } from './fixtures.ts';

const repository = join(import.meta.dirname, '../../..');
const { tasks } = await discover(repository);
const [ONE, THREE, FIVE] = ['task-01-log-replication', 'task-03-commitment', 'task-05-election-restriction'];

const readJson = (...path: string[]): unknown => JSON.parse(readFileSync(join(...path), 'utf8'));
const entriesIn = (root: string, name: string) =>
  (readJson(root, `.grade/${name}.json`) as { tasks: Record<string, unknown> }).tasks;

/** Cem is late with two files and one time. 1.0.0 and 1.4.0 didn't check that, so his mark waits for the next run. */
const SCORES_WITH_HELD_MARK = ['ada 40 40 marked', 'ben 28 35 marked', 'Dee Rees   nothing submitted', 'cem 36  held'];
/** Each submission's raw points, points and decision. */
const SCORES = {
  '0.1.0': ['ada 40 40 marked', 'ben 30 30 marked', 'cem 38 38 marked'],
  '1.0.0': SCORES_WITH_HELD_MARK,
  '1.4.0': SCORES_WITH_HELD_MARK,
  '2.0.0': ['ada 40 40 marked', 'ben 28 35 marked', 'cem 36 32.4 marked', 'Dee Rees   nothing submitted'],
};

/** Up to 1.4.0, the rows were stored as `moments`. */
const rowCountOf = (diagram: Partial<Record<'rows' | 'moments', readonly unknown[]>> = {}) =>
  (diagram.rows ?? diagram.moments)?.length;

/** What a migration must keep of a result. */
function essenceOf({ points, maxPoints, tests, diagnoses }: TaskResult) {
  return {
    points,
    maxPoints,
    mistakes: diagnoses?.map(({ mistake }) => mistake),
    tests: tests.map((one) => [one.verdict, one.points, one.failure?.summary, rowCountOf(one.diagram)]),
  };
}

async function settingsIn(out: string): Promise<ClassSettings> {
  const settings = await readSettings(out);
  if (!settings) throw new Error(`${out} has no settings.`);
  return settings;
}

describe.each(RELEASES)('release %s', (release) => {
  const root = unpackFixture(release, 'workbook');

  test('progress, reviews and backups are unchanged', async () => {
    expect(await readProgress(root)).toEqual(entriesIn(root, 'progress'));
    const reviews = loadRecords('interview', readFileSync(join(root, '.grade/interview.json'), 'utf8'));
    expect(reviews).toEqual(entriesIn(root, 'interview'));
    const backup = (number: number, reason: object) => ({ number, file: 'commitment.ts', reason });
    const backups = (await listBackups(root, THREE)).toSorted((a, b) => a.number - b.number);
    expect(backups).toMatchObject(
      release === '2.0.0'
        ? [
            backup(1, { kind: 'recent', points: 16 }),
            backup(2, { kind: 'replaced' }),
            backup(3, { kind: 'recent', points: 8 }),
          ]
        : [backup(1, { kind: 'replaced' })],
    );
  });

  test('a hint level applies to its mistake, and to no other', async () => {
    const records = await readHintRecords(root);
    expect(Object.keys(records)).toEqual(Object.keys(entriesIn(root, 'hints')));
    // A migrated level applies to every sequence about its mistake.
    const stored = entriesIn(root, 'hints')[THREE] as HintRecord;
    const sequence = release === '2.0.0' ? stored.mistake : hintSequenceId('L3-SORT-LEX', ['a renamed test']);
    expect(shownLevel(records[THREE], sequence)).toBe(2);
    for (const other of ['L3-SORT-LEX-2', 'L3-OLD-TERM', undefined])
      expect(shownLevel(records[THREE], hintSequenceId(other, ['a renamed test']))).toBe(0);
  });

  test('the last results keep their points, verdicts, failures, diagrams and diagnoses', async () => {
    for (const task of Object.keys(entriesIn(root, 'progress'))) {
      const { result } = await readLastRun(root, task);
      const stored = readJson(root, `.grade/last/${task}.json`) as { result: TaskResult };
      expect(result && essenceOf(result)).toEqual(essenceOf(stored.result));
    }
  });

  test("stored results have today's test names and complete diagrams", async () => {
    const out = join(unpackFixture(release, 'class'), 'results');
    const ofClass = (await readCurrent(out, await settingsIn(out))).flatMap((one) => one.tasks);
    const results = [...(await readLastResults(root, tasks)), ...ofClass.map(({ result }) => result)];
    for (const { task, tests, counterexample } of results) {
      const names = tasks.find(({ id }) => id === task)?.manifest.tests.map(({ name }) => name);
      expect(names).toEqual(
        expect.arrayContaining([...tests.map(({ name }) => name), ...[counterexample ?? []].flat()]),
      );
      expect(tests.filter(({ title }) => title !== undefined)).toEqual([]);
    }
    const rows = results.flatMap(({ tests }) => tests.flatMap(({ diagram }) => diagram?.rows ?? []));
    expect(new Set(rows.map(({ opening }) => typeof opening))).toEqual(new Set(['object']));
  });

  test('a class keeps its settings and results, and gives their points without grading', async () => {
    const out = join(unpackFixture(release, 'class'), 'results');
    const settings = await settingsIn(out);
    expect({ format: 'the-consensus/class', version: 1, ...settings }).toMatchObject(
      readJson(out, 'class.json') as object,
    );
    const submissions = await readCurrent(out, settings);
    expect(submissions.map(({ id }) => id)).toEqual(['ada', 'ben', 'cem']);
    for (const { id, tasks: graded } of submissions) {
      const stored = readJson(out, `results/${id}.json`) as { tasks: typeof graded };
      const keptOf = (list: typeof graded) => list.map((one) => ({ ...one, result: essenceOf(one.result) }));
      expect(keptOf(graded)).toEqual(keptOf(stored.tasks));
    }

    const suiteFingerprints = new Map(submissions[0]?.tasks.map(({ result, suites }) => [result.task, suites]));
    await writeResults({ root: repository, out, settings, tasks, mistakes: [], suiteFingerprints, formats: [] });
    const rows = readScores(out);
    expect(rows.map((row) => `${row['submission']} ${row['raw points']} ${row['points']} ${row['decision']}`)).toEqual(
      SCORES[release],
    );
    if (release.startsWith('1.')) expect(rows.at(-1)?.['remark']).toContain(holds.uncheckedTime().why);
  });

  test("a hand-out keeps its tasks and withheld points, and a new build notices the learner's work", async () => {
    const { archive, tasks: own } = await loadHandout(unpackFixture(release, 'hand-out'));
    expect(own.map(({ id }) => id)).toEqual([ONE, 'task-02-log-matching', THREE]);
    expect(own[2]?.manifest.withheldPoints).toBe(9);
    expect(archive.puzzles.length > 0).toBe(release !== '0.1.0');
    const lesson = `tasks/${THREE}/README.md`;
    const hasDigests = release === '2.0.0';
    expect(archive.digests[lesson]).toEqual(hasDigests ? expect.any(String) : null);
    const next = { workbook: '.', archive: { code: {}, starters: {} }, files: new Map() };
    const { edited, added, uncertain } = findLosses(readFixture(release, 'hand-out'), next);
    expect({ edited, added }).toEqual({ edited: [`tasks/${THREE}/commitment.ts`], added: [] });
    expect(uncertain).toContain('.grade/progress.json');
    expect(uncertain.includes(lesson)).toBe(!hasDigests);
  });
});

describe.each(RELEASES_WITH_SITE)('release %s', (release) => {
  test('fuzz seeds, practice and puzzles are unchanged', async () => {
    const root = unpackFixture(release, 'workbook');
    expect([await readFailingSeeds(root, THREE), await readFailingSeeds(root, FIVE)]).toEqual([[2], [9]]);
    expect(await readPractice(root)).toEqual(entriesIn(root, 'practice'));
    expect((await readSolved(root))({ task: FIVE, name: 'two-leaders' })).toBe(11);
  });

  test('a result that was graded in another folder points at the files of this one', async () => {
    const root = unpackFixture(release, 'workbook');
    const tests = (await readLastRun(root, 'task-06-live-commitment')).result?.tests ?? [];
    expect(new Set(tests.flatMap(({ failure }) => failure?.location?.file ?? []))).toEqual(
      new Set([join(root, 'tasks/task-06-live-commitment/live-commitment.ts')]),
    );
  });

  test('a manual mark has its reason and total', async () => {
    const out = join(unpackFixture(release, 'class'), 'results');
    const [mark] = await loadManualMarks(out, await settingsIn(out), tasks);
    expect(mark).toMatchObject({
      name: 'Ben Okri',
      mark: 35,
      reason: 'Explained both bugs in the oral exam.',
      taskPoints: { [ONE]: 20, [THREE]: 20 },
    });
    expect(mark?.isTotalInferred).toBe(release === '1.0.0' || undefined);
  });

  test.each(['election.json', 'two-leaders.json'])('the saved run %s keeps every step', (name) => {
    const text = fixtureFile(release, 'runs', name).toString();
    const { puzzle, runSetup } = readRunSetup(text);
    const target = { task: FIVE, nodes: ['S1', 'S2', 'S3'], runSetup, ...(puzzle && { puzzle: { name: puzzle } }) };
    expect(readPlayedRun(text, name, target)).toEqual((JSON.parse(text) as PlayedRun).schedule);
  });

  test("a store continues its history, and its servers' files count as unchanged", () => {
    const folder = unpackFixture(release, 'store');
    const store = openStoreFolder(folder, 'task-10');
    store.close();
    expect(store).toMatchObject({ nodes: 3, session: 2, changedFiles: [] });
    const before = fixtureFile(release, 'store', 'history.jsonl').toString();
    expect(readFileSync(join(folder, 'history.jsonl'), 'utf8').slice(0, before.length)).toBe(before);
  });

  test('a download describes each backup, and dates each file', () => {
    const files = Object.entries(unzipSync(fixtureFile(release, 'site', 'download.zip')));
    const within = (start: string) => files.filter(([path]) => path.startsWith(start));
    const [index = ''] = within(DOWNLOAD_INDEX).map(([, bytes]) => strFromU8(bytes));
    const { isNewer, stamp, backups } = loadDownloadIndex(index);
    expect(isNewer).toBe(false);
    expect(Object.keys(backups)).toEqual(within('.grade/backup/').map(([path]) => path));
    expect(stamp?.checksums).toEqual(within('tasks/').map(([, bytes]) => checksumOf(strFromU8(bytes))));
  });
});

test('a marking scheme of release 2.0.0 keeps its weights and its omitted test', async () => {
  expect(await settingsIn(join(unpackFixture('2.0.0', 'class'), 'weighted'))).toMatchObject({
    weights: { [ONE]: 10, [THREE]: 30 },
    omittedTests: [{ task: THREE, test: 'compares indices as numbers, not as strings' }],
  });
});

test('a result of an earlier release shows lines of code only for a proven slip', async () => {
  const shown = await readLastResults(unpackFixture('1.4.0', 'workbook'), tasks);
  const slips = shown.flatMap(({ tests }) =>
    tests.flatMap(({ failure }) => (failure?.path ? [failure.path.slip] : [])),
  );
  expect(slips).toMatchObject([
    { kind: 'default-sort', line: 7 },
    { kind: 'default-sort', line: 7 },
  ]);
  expect(shown.map(likelyMistakeId)).toEqual([undefined, 'default-sort', 'L5-VOTE-VOLATILE', undefined]);
});

test('a class result of a later format, or without points, is graded again', async () => {
  const out = join(unpackFixture('0.1.0', 'class'), 'results');
  const stored = readJson(out, 'results/ada.json') as object;
  const tasksWithoutPoints = [{ suites: '', print: '', result: { task: ONE } }];
  for (const change of [{ version: 3 }, { tasks: tasksWithoutPoints }]) {
    writeFileSync(join(out, 'results/ada.json'), JSON.stringify({ ...stored, ...change }));
    expect(await readStored(out, 'ada')).toBeNull();
  }
});
