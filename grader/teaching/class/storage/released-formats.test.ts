import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { scratchFolder } from '../../../testing/scratch.ts';
import { readSettings } from './settings.ts';
import { readOutputFiles, readScores, tasks } from '../../../testing/class/fake-class.ts';
import { writeResults } from '../output/write-results.ts';

const root = fileURLToPath(new URL('../../../..', import.meta.url));
const task = 'task-01-one';

const firstSettings = {
  format: 'the-consensus/class',
  version: 1,
  firstSeed: 1,
  seeds: 1,
  tasks: [task],
  shard: null,
  submissions: ['ada'],
  refused: [],
};
const firstTask = {
  suites: 's',
  print: 'p',
  result: { task, title: 'T', file: 'f', tests: [], points: 20, maxPoints: 20 },
};
const firstResult = { version: 1, id: 'ada', problem: null, ignored: [], tasks: [firstTask] };

/** Writes the outputs of a results folder with these files, without grading. */
async function open(storedSettings: object, result: object) {
  const out = scratchFolder();
  mkdirSync(join(out, 'results'));
  writeFileSync(join(out, 'class.json'), JSON.stringify(storedSettings));
  writeFileSync(join(out, 'results/ada.json'), JSON.stringify(result));
  const settings = await readSettings(out);
  if (!settings) throw new Error('The settings were not read.');
  await writeResults({
    root,
    out,
    settings,
    tasks,
    mistakes: [],
    suiteFingerprints: new Map([[task, 's']]),
    formats: [],
  });
  return out;
}

// No fixture in testing/stored has this format, which was written between releases 0.1.0 and 1.0.0.
test('opens stored settings from before decisions, holds and individual penalties', async () => {
  const due = '2026-12-20T18:00:00+01:00';
  const person = { group: 'A', email: '' };
  const settings = {
    ...firstSettings,
    deadline: { due, zone: 'Europe/Berlin', isZoneExplicit: false, latePenalty: 10, extensions: [] },
    roster: {
      table: {
        header: ['Student', 'ID', 'Section', 'W3 (7)'],
        rows: [
          ['Points Possible', '', '', '40'],
          ['Ada', '1', 'A', ''],
          ['Cem', '3', 'A', ''],
        ],
        firstRow: 2,
      },
      teams: false,
      column: null,
    },
    members: [
      { ...person, name: 'Ada', id: '1', login: 'ada', rows: [1], submission: 'ada' },
      { ...person, name: 'Cem', id: '3', login: 'cem', rows: [2], submission: null, why: 'nothing was handed in' },
    ],
    warnings: [],
    entrantPrints: ['e'],
  };
  const timing = { submitted: '2026-12-21T12:00:00+01:00', secondsLate: 64_800, penaltyPercent: 10 };
  const out = await open(settings, { ...firstResult, due, entrantPrint: 'e', tasks: [{ ...firstTask, timing }] });
  expect(readScores(out).map(({ decision }) => decision)).toEqual(['marked', 'nothing submitted']);
  expect(readOutputFiles(out)['upload/gradebook.csv']).toContain('Ada,1,A,36');
});
