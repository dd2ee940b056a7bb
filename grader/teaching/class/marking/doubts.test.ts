import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { failureOfTermination, type TerminationKind } from '../../../harness/suite/termination.ts';
import { readAllStored, type StoredSubmission } from '../storage/stored.ts';
import { codeFor } from '../../../testing/class/fake-class.ts';
import { runClass, type Files } from '../../../testing/class/run-class.ts';
import { zipOf } from '../../../testing/class/zip.ts';
import { findMachineDoubts, findTimeDoubts } from './doubts.ts';

const tooNew = { remark: 'one.ts:1:1: `Promise.try` is not available in Node.js 20, which a course may use.' };
const throws = (summary: string) => ({ tests: [{ verdict: 'learner-error', failure: { summary } }] });
function stopped(kind: TerminationKind) {
  const [verdict, failure] = failureOfTermination({ kind, isLoading: false, limitMs: 1000, file: 'one.ts' });
  return { tests: [{ verdict, failure }] };
}

test.each([
  ['a newer feature', 20, tooNew, /on Node\.js 20/],
  ['a newer feature, and full points', 20, { ...tooNew, points: 20 }, /^$/],
  ['a newer feature that exists', 24, tooNew, /^$/],
  [
    'a newer feature that is still missing',
    22,
    { ...tooNew, ...throws('Promise.try is not a function') },
    /Node\.js 22/,
  ],
  ["an iterator's method that no warning names", 20, throws('TypeError: keys.map is not a function'), /keys\.map/],
  ['a misspelt method', 24, throws('TypeError: ctx.sned is not a function'), /^$/],
  ['a global that the sandbox lacks', 24, { remark: '`Buffer` is not available' }, /in the sandbox/],
  ['slow code', 24, stopped('slow'), /out of time/],
  ['a killed process', 24, stopped('crashed'), /lost its process/],
  ['too much output', 24, stopped('output-limit'), /^$/],
  ['an endless loop', 24, { tests: [{ verdict: 'timeout', failure: { finding: 'ENDLESS-LOOP' } }] }, /^$/],
])('%s on Node.js %i', (_, node, changes, expected) => {
  const result = { task: 'task-01-one', points: 5, maxPoints: 20, tests: [], ...changes };
  const submission = { gradedBy: { node }, tasks: [{ result }] } as unknown as StoredSubmission;
  expect(
    findMachineDoubts(submission)
      .map(({ why }) => why)
      .join(),
  ).toMatch(expected);
});

type Options = NonNullable<Parameters<typeof runClass>[1]>;

const rules = { due: '2026-12-20 18:00 UTC', latePenalty: '10' };
const [PUNCTUAL, LATE] = ['2026-12-20 12:00', '2026-12-22 12:00'];

const canvas = { 'ada_LATE_1_8_one.ts': 10, 'ben_2_9_one.ts': 6 };

test.each<[string, Options, string]>([
  ['a penalty', rules, 'ada='],
  ['no penalty', { due: rules.due }, 'ada='],
  ['an extension', { ...rules, people: 'Name,ID,Extension\nada,1,3 days\nben,2,' }, 'ada='],
  ['an entered time', { ...rules, people: `Name,ID,Submission Time\nada,1,${LATE}\nben,2,` }, 'ada=8'],
  ['the penalty left to Canvas', { ...rules, latePenalty: '0' }, 'ada=10'],
  ['no deadline', {}, 'ada=10'],
])("Canvas's LATE with %s", async (_, options, mark) => {
  const { marks, held } = await runClass(canvas, options);
  expect(marks).toEqual([mark, 'ben=6']);
  expect(held).toMatch(mark === 'ada=' ? /^ada.*LATE/ : /^$/);
});

function gradeInMoodle(files: Files, time: string, options: Options = {}, entered = '') {
  const inFolder = Object.entries(files).map(([path, text]) => [`Ada_1_assignsubmission_file/${path}`, text] as const);
  const people = `Identifier,Full name,Last modified (submission),Submission Time\nParticipant 1,Ada,${time},${entered}`;
  return runClass(Object.fromEntries(inFolder), { ...rules, people, bothTasks: true, ...options });
}

const twoTasks = { 'one.ts': 20, 'two.ts': 10 };
const zip = zipOf(['one', 'two'].map((name) => ({ name: `${name}.ts`, text: codeFor(15, name) })));

test.each<[string, Files, string, Options, string]>([
  ['two punctual files', twoTasks, PUNCTUAL, {}, '30'],
  ['one late file', { 'one.ts': 20, '.DS_Store': 'x' }, LATE, {}, '16'],
  ['one late zip', { 'work.zip': zip }, LATE, {}, '24'],
  ['two late files', twoTasks, LATE, {}, 'held'],
  ['two late files and no penalty', twoTasks, LATE, { latePenalty: 'none' }, 'held'],
  ['a file beside a late document', { 'one.ts': 20, 'notes.pdf': '%PDF-1.4' }, LATE, {}, 'held'],
  ['two late files and --all-late', twoTasks, LATE, { allLate: true }, '24'],
  ['two late files that cost nothing', twoTasks, LATE, { latePenalty: '0' }, '30'],
  ['only late documents', { 'a.pdf': '%PDF-1.4', 'b.pdf': '%PDF-1.4' }, LATE, {}, 'nothing submitted'],
])("Moodle's time with %s", async (_, files, time, options, outcome) => {
  const [row = {}] = (await gradeInMoodle(files, time, options)).scores;
  expect(row['points'] || row['decision']).toBe(outcome);
});

test('a time that the instructor enters dates all files', async () => {
  expect((await gradeInMoodle(twoTasks, LATE, {}, LATE)).marks).toEqual(['Ada=24']);
});

/** Rewrites the first result as version 1 stored it, and counts its holds. */
async function countHoldsOfVersion1({ out, settings }: Awaited<ReturnType<typeof runClass>>) {
  const [id = ''] = settings.submissions;
  const file = join(out, 'results', `${id}.json`);
  const added = { holds: undefined, hasSharedTime: undefined, taskFiles: undefined };
  writeFileSync(file, JSON.stringify({ ...(JSON.parse(readFileSync(file, 'utf8')) as object), ...added, version: 1 }));
  return (await readAllStored(out, [id])).map((stored) => findTimeDoubts(stored, settings.deadline).length);
}

test.each<[string, () => ReturnType<typeof runClass>, number]>([
  ["Canvas's LATE", () => runClass(canvas, rules), 1],
  ['a class without times', () => runClass({ 'ada/one.ts': 5 }, rules), 1],
  ['two late files', () => gradeInMoodle(twoTasks, LATE), 1],
  ['a punctual Canvas file', () => runClass({ 'ben_2_9_one.ts': 6 }, rules), 0],
  ['two punctual files', () => gradeInMoodle(twoTasks, PUNCTUAL), 0],
  ['one late file', () => gradeInMoodle({ 'one.ts': 20 }, LATE), 0],
])('a result of version 1 with %s', async (_, grade, count) => {
  expect(await countHoldsOfVersion1(await grade())).toEqual([count]);
});
