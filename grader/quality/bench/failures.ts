import { writeFileSync, readFileSync, rmSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Task } from '../../results/model.ts';
import { discover } from '../../workbook/discover.ts';
import { sampleMistakes } from '../proof/faulty-programs.ts';
import { describeDistribution } from './distribution.ts';
import { startInTerminal } from './in-terminal.ts';
import { bareVitest, measureCommand, solvedWorkbook } from './measure-command.ts';

/*
 * Times one catalogued mistake of each task, in the checkpoint of its step. Run it on Linux with
 * `npm run proof -- speed failures`, or with task ids as the arguments of the bundle that this command leaves.
 */

/** Only a screen with the explanation has this heading. */
const EXPLAINED = /Step \d+ of \d+/;
const GRADED = /graded in/;
/** A learner reads the failure before saving again. Meanwhile the next process starts. */
const PAUSE_MS = 3000;

type Figures = Readonly<Record<string, number>>;

async function timeGrading(
  root: string,
  { id, submission }: Task,
  code: string,
  pattern: RegExp,
): Promise<{ shownMs: number; ms: number; mb: number }> {
  writeFileSync(submission, code);
  const startedAt = performance.now();
  const command = startInTerminal(root, id);
  const [shownAt, { atMs, mb }] = await Promise.all([command.timeOf(pattern), command.ended]);
  return { shownMs: shownAt - startedAt, ms: atMs - startedAt, mb };
}

async function timeSave(root: string, { id, submission }: Task, code: string): Promise<number> {
  writeFileSync(submission, code);
  const command = startInTerminal(root, `watch ${id}`);
  await command.timeOf(GRADED);
  await sleep(PAUSE_MS);
  const savedAt = performance.now();
  writeFileSync(submission, `${code}\n// saved\n`);
  const shownAt = await command.timeOf(EXPLAINED);
  command.type('q');
  await command.ended;
  return shownAt - savedAt;
}

/** Each file has baselines of its own, because the machine's load changes. */
async function measureMistake(root: string, task: Task, code: string): Promise<Figures> {
  const reference = readFileSync(task.submission, 'utf8');
  const saveMs = await timeSave(root, task, code);
  const vitest = await measureCommand(bareVitest(root));
  const faulty = await timeGrading(root, task, code, EXPLAINED);
  const passing = await timeGrading(root, task, reference, /20 of 20 points/);
  return {
    'save to explanation, s': saveMs / 1000,
    'save to explanation / empty vitest run': saveMs / vitest.ms,
    'grade to explanation / passing grading': faulty.shownMs / passing.ms,
    'faulty grading / passing grading': faulty.ms / passing.ms,
    'passing grading / empty vitest run': passing.ms / vitest.ms,
    'faulty grading, MB': faulty.mb,
    'passing grading, MB': passing.mb,
  };
}

const root = await solvedWorkbook();
try {
  const ids = process.argv.slice(2);
  const rows: Figures[] = [];
  for (const task of (await discover(root)).tasks.filter(({ id }) => ids.length === 0 || ids.includes(id)))
    for (const { code, mistakes } of await sampleMistakes({ root, task }, 1)) {
      const figures = await measureMistake(root, task, code);
      rows.push(figures);
      console.log(mistakes.join().padEnd(28), ...Object.values(figures).map((value) => value.toFixed(2).padStart(7)));
    }
  for (const name of Object.keys(rows[0] ?? {}))
    console.log(name.padEnd(40), describeDistribution(rows.map((row) => row[name] ?? NaN)));
} finally {
  rmSync(root, { recursive: true, force: true });
}
