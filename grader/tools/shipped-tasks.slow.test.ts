import { cpSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { beforeAll, expect, test } from 'vitest';
import { gradeIn } from '../testing/cli/grade-in.ts';
import { updateAdvice } from '../testing/update-advice.ts';
import { emptyWorkbook } from '../testing/workbook.ts';
import { discover } from '../grading/workbook/discover.ts';
import { isFullRun } from '../testing/sample.ts';
import type { TaskCheck } from '../teaching/authoring/check.ts';

const TIMEOUT_MS = 60 * 60 * 1000;
/** A full run has the machine to itself, and checks two tasks at once. Every further process has to warm up its own JIT. */
const JOBS = isFullRun ? Math.ceil(availableParallelism() / 2) : 1;

/** The findings and verdicts of failures that need no fact (`failure.wrong`), and the reasons. */
const WITHOUT_FACT: Readonly<Record<string, string>> = {
  'G-HIDDEN-STATE': 'Two runs differ, and the data that makes them differ is outside the state.',
  'MESSAGE-STORM': 'The number of messages is wrong, and no single one of them.',
  LIVELOCK: 'The number of events is wrong, and no single one of them.',
  timeout: 'The process was stopped from outside, before any check ran.',
  memory: 'The process was stopped from outside, before any check ran.',
  'output-limit': 'The process was stopped from outside, before any check ran.',
  crashed: 'The process ended before any check ran.',
};

/** For each step of `npm run update`, the command that `dev check` recommends if that step's file is out of date. */
const COMMAND_OF_STEP = {
  starters: /grade dev starters/,
  outcomes: /grade dev outcomes [\w-]+`/,
  mutants: /grade dev outcomes --mistake/,
};

const root = fileURLToPath(new URL('../..', import.meta.url));
const { tasks, broken } = await discover(root);
const book = emptyWorkbook();
const { grade } = gradeIn(book);

beforeAll(async () => {
  cpSync(join(root, 'tasks'), join(book.root, 'tasks'), { recursive: true });
  // Replace any learner code with the starters.
  expect(await grade('dev', 'starters')).toMatchObject({ code: 0 });
});

// whole-raft takes longest, so it starts first.
const ids = [...tasks, ...broken]
  .map(({ id }) => id)
  .sort((a, b) => Number(b === 'whole-raft') - Number(a === 'whole-raft'));

test.for(ids)(
  '%s: correct designs pass, every mutant is killed with a fact, and every mistake is diagnosed',
  { timeout: TIMEOUT_MS, concurrent: isFullRun },
  async (task) => {
    const { code, out, err } = await grade(
      'dev',
      'check',
      task,
      ...(isFullRun ? [] : ['--minimal', '--shard', '1/5']),
      '--jobs',
      String(JOBS),
      '--json',
    );
    expect(out, err).not.toBe('');
    const report = JSON.parse(out) as { tasks: TaskCheck[]; problems: string[]; graderError?: string };
    const problems = [...report.problems, ...report.tasks.flatMap((check) => check.problems)];
    const stale = Object.entries(COMMAND_OF_STEP).filter(([, command]) => problems.some((one) => command.test(one)));
    const advice = `A generated file is out of date. ${updateAdvice(stale.map(([step]) => step).join(' '))}`;
    expect(problems, stale.length > 0 ? advice : undefined).toEqual([]);
    expect(code, report.graderError ?? err).toBe(0);
    const withoutFacts = report.tasks.flatMap((check) => check.withoutFacts);
    expect(withoutFacts.filter(({ finding, verdict }) => !((finding ?? verdict) in WITHOUT_FACT))).toEqual([]);
  },
);
