import { spawn } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import glob from 'fast-glob';
import { expect, test } from 'vitest';
import { readSettings } from '../../../../teaching/class/storage/settings.ts';
import {
  indexedJob,
  runOnGitHub,
  runOnKubernetes,
  workflow,
  type Execute,
} from '../../../../testing/class/run-recipe.ts';
import { scratchFolder } from '../../../../testing/scratch.ts';
import { emptyWorkbook } from '../../../../testing/workbook.ts';
import { gradeIn } from '../../../../testing/cli/grade-in.ts';

const book = emptyWorkbook();
const { grade, finish } = gradeIn(book);
await grade('dev', 'new', 'one');
const solution = readFileSync(join(book.root, 'solutions/task-21-one/one.ts'), 'utf8');

const ROSTER = `Student,ID,SIS Login ID,Section,Week 2 (501),Ada's $week (502),Submission Time
Points Possible,,,,10,10,
Abe,1,abe,A,,,2026-12-22 12:00
Ada,2,ada,A,,,2026-12-20 18:10
Ben,3,ben,A,,,2026-12-20 18:30
`;

test('the recipes count their shards correctly, and put no input into shell text', () => {
  const { completions, template } = indexedJob.spec;
  expect(template.spec.containers[0].env).toContainEqual({ name: 'SHARDS', value: String(completions) });
  const shards = workflow.jobs['grade']?.strategy?.matrix.shard ?? [];
  expect(shards).toEqual(shards.map((_, i) => i + 1));
  for (const { run = '' } of Object.values(workflow.jobs).flatMap(({ steps }) => steps))
    expect(run).not.toContain('${{');
});

test.each([
  ['GitHub', runOnGitHub],
  ['Kubernetes', runOnKubernetes],
])('on %s, a killed shard resumes, and a late file keeps the seed, results and marks', async (_, runRecipe) => {
  const folder = scratchFolder();
  const [submissions, results] = [join(folder, 'week 3/submissions'), join(folder, 'week 3/results')];
  for (const path of [submissions, join(folder, 'grader/bin')]) mkdirSync(path, { recursive: true });
  writeFileSync(
    join(folder, 'grader/bin/grade.js'),
    `import(${JSON.stringify(pathToFileURL(join(book.root, 'grade.mjs')).href)});`,
  );
  writeFileSync(join(folder, 'week 3/class.csv'), ROSTER);
  const handIn = (login: string, text: string) => writeFileSync(join(submissions, `${login}-one.ts`), text);
  const marks = () => readFileSync(join(results, 'upload/gradebook.csv'), 'utf8').trim().split('\r\n').slice(2);

  let attempts = 0;
  const execute: Execute = async ([program = '', ...args], cwd, env) => {
    const attempt = args.join().includes('--shard') ? (attempts += 1) : 0;
    const saved = () => glob.sync('**/class.json', { cwd, dot: true });
    if (attempt === 2) expect(saved()).toHaveLength(1);
    const child = spawn(program, args, {
      cwd,
      env: { ...process.env, ...env },
      detached: true,
      stdio: ['ignore', 'pipe', 'pipe'],
    });
    const ended = finish(child);
    if (attempt === 1 && child.pid) {
      await expect.poll(saved).toHaveLength(1);
      process.kill(-child.pid, 'SIGKILL');
    }
    const { code, err } = await ended;
    expect({ code, err }).toEqual({ code: attempt === 1 ? null : 0, err });
    return code === 0;
  };

  for (const login of ['ada', 'ben']) handIn(login, solution);
  const inputs = { tasks: '21', column: "Ada's $week", due: '2026-12-20 18:00 Europe/Berlin', 'late-penalty': '10%' };
  await runRecipe(folder, { folder: 'week 3', ...inputs, options: '--grace 15m --seeds 1 --unsafe' }, execute);
  expect(marks()).toEqual(['Ada,2,ada,A,10', 'Ben,3,ben,A,9']);
  const seed = (await readSettings(results))?.firstSeed;

  await grade('class', submissions, '--out', results, '--only', 'ben', '--mark', '7', '--reason', 'Agreed.');
  // The late file moves Ada to the other shard. Grading her again would replace this title.
  const stored = join(results, 'results/ada.json');
  writeFileSync(stored, readFileSync(stored, 'utf8').replace(/"title": ?"/, '$&Reused '));
  handIn('abe', `${solution}\nconst late = 1;`);
  await runRecipe(folder, { folder: 'week 3', options: '--unsafe' }, execute);
  expect(marks()).toEqual(['Abe,1,abe,A,8', 'Ada,2,ada,A,10', 'Ben,3,ben,A,7']);
  expect((await readSettings(results))?.firstSeed).toBe(seed);
  expect(readFileSync(stored, 'utf8')).toContain('Reused ');
});
