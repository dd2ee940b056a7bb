import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { scratchFolder } from '../../../testing/scratch.ts';
import type { StoredSubmission, StoredTask } from '../storage/stored.ts';
import { codeFor } from '../../../testing/class/fake-class.ts';
import { runClass, type Files } from '../../../testing/class/run-class.ts';

type Options = NonNullable<Parameters<typeof runClass>[1]>;

const rosterWith = (time: string): string => `Name,Login,Submission Time\nAda King,ada,${time}\n`;
const untimed = { people: rosterWith('2026-12-20 17:00') };
const timed = { ...untimed, due: '2026-12-20 18:00 Europe/Berlin', latePenalty: '10%' };
const [faulty, correct] = [{ 'ada/one.ts': 10 }, { 'ada/one.ts': 20 }];

/** Returns a function that grades into one folder, and says whether the run holds the mark because the code has changed. */
function createRerun(out = scratchFolder()) {
  return async (files: Files, options: Options = timed) =>
    (await runClass(files, { ...options, out })).held.includes('its submission time has not');
}

test('the hold lasts until the time changes', async () => {
  const isHeld = createRerun();
  expect([await isHeld(faulty), await isHeld(correct), await isHeld(correct)]).toEqual([false, true, true]);
  const updated = { ...timed, people: rosterWith('2026-12-21 09:00') };
  expect([await isHeld(correct, updated), await isHeld(correct, updated)]).toEqual([false, false]);
});

test('the hold survives another zone and a run without a deadline, but not the earlier code', async () => {
  const isHeld = createRerun();
  await isHeld(faulty, untimed);
  expect(await isHeld(correct, untimed)).toBe(false);
  expect(await isHeld(correct)).toBe(true);
  expect(await isHeld(correct, { ...timed, due: '2026-12-20 18:00 Europe/London' })).toBe(true);
  expect(await isHeld(faulty)).toBe(false);
});

const team = 'Login,Group,Submission Time,Extension\nada,red,2026-12-21 17:00,\nben,red,2026-12-21 16:00,2 days\n';
const blackboard = (time: string): string => `Week 1_ada_attempt_2026-12-20-${time}_one.ts`;
const withoutRoster = { due: timed.due, latePenalty: '10%' };

test.each<[string, Files, Files, Options]>([
  ['a team with an extension', { 'red/one.ts': 10 }, { 'red/one.ts': 20 }, { ...timed, people: team }],
  ['a time in the file name', { [blackboard('17-00-00')]: 10 }, { [blackboard('17-00-00')]: 20 }, withoutRoster],
  ['a deadline without a penalty', faulty, correct, { ...untimed, due: timed.due }],
  ['a file for another task', faulty, { ...faulty, 'ada/two.ts': 20 }, { ...timed, bothTasks: true }],
  ['a file that was empty', { 'ada/one.ts': '' }, correct, timed],
  ['a better version', faulty, { ...faulty, 'ada/new.ts': 20 }, { ...timed, takesBest: true }],
  [
    'an earlier part',
    { ...faulty, 'ada/two.ts': 20 },
    { ...correct, 'ada/two.ts': 20 },
    { ...timed, isCapstone: true },
  ],
])('holds a mark with %s', async (_name, before, after, options) => {
  const isHeld = createRerun();
  expect([await isHeld(before, options), await isHeld(after, options)]).toEqual([false, true]);
});

const versions = { ...faulty, 'ada/new.ts': 20 };
const choices = [{ submission: 'ada', task: 'task-01-one', path: 'ada/one.ts' }];

test.each<[string, Files, Files, Options]>([
  ['line endings', faulty, { 'ada/one.ts': codeFor(10).replace('\n', '\r\n') }, timed],
  ['lateness that costs nothing', faulty, correct, { ...timed, latePenalty: '0' }],
  [
    'a newly assigned task',
    { ...faulty, 'ada/two.ts': 20 },
    { ...faulty, 'ada/two.ts': 20 },
    { ...timed, bothTasks: true },
  ],
  ['a chosen version', versions, versions, { ...timed, choices }],
  [
    'a new attempt',
    { [blackboard('16-00-00')]: 10 },
    { [blackboard('16-00-00')]: 10, [blackboard('17-30-00')]: 20 },
    timed,
  ],
])('holds nothing with %s', async (_name, before, after, options) => {
  const isHeld = createRerun();
  await isHeld(before);
  expect(await isHeld(after, options)).toBe(false);
});

/** Grades `faulty`, and rewrites its result as version 1.2.0 stored it. */
async function createRerunOfReleasedResult(changes: Partial<StoredTask> = {}) {
  const { out } = await runClass(faulty, timed);
  const file = join(out, 'results/ada.json');
  const { timedCode: _, ...stored } = JSON.parse(readFileSync(file, 'utf8')) as StoredSubmission;
  writeFileSync(file, JSON.stringify({ ...stored, tasks: stored.tasks.map((task) => ({ ...task, ...changes })) }));
  return createRerun(out);
}

test('compares with a result that has no `timedCode`', async () => {
  const isHeld = await createRerunOfReleasedResult();
  expect([await isHeld(correct), await isHeld(correct), await isHeld(faulty)]).toEqual([true, true, false]);
});

test.each([
  ['other tests', { suites: 'earlier', print: 'earlier' }],
  ['another parser', { codeHash: 'earlier' }],
])('unchanged code is not held if such a result comes from %s', async (_name, changes) => {
  const isHeld = await createRerunOfReleasedResult(changes);
  expect(await isHeld(faulty)).toBe(false);
});
