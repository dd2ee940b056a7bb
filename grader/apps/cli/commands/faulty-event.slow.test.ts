import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { applyMutant } from '../../../teaching/authoring/mutant.ts';
import type { Mutant } from '../../../grading/workbook/mutant-types.ts';
import { readLastRun } from '../../../learning/progress/last-run.ts';
import { counterexampleOf } from '../../../grading/results/counterexample.ts';
import type { Diagram, NamedDiagram } from '../../../explain/diagram/diagram.ts';
import type { Task } from '../../../grading/results/model.ts';
import { copyTask } from '../../../testing/copy-task.ts';
import { emptyWorkbook } from '../../../testing/workbook.ts';
import { gradeIn } from '../../../testing/cli/grade-in.ts';

const repository = join(import.meta.dirname, '../../../..');
const book = emptyWorkbook();
const { grade } = gradeIn(book);
const read = (path: string) => readFileSync(join(book.root, path), 'utf8');

async function writeFirstMutant(task: string, mistake: string) {
  const { file } = JSON.parse(read(`tasks/${task}/task.json`)) as Task['manifest'];
  const { mutants } = (await import(join(repository, 'solutions', task, 'mutants.ts'))) as { mutants: Mutant[] };
  const mutant = mutants.find((one) => one.mistake === mistake);
  if (!mutant) throw new Error(`There is no mutant for ${mistake}.`);
  const design = mutant.design === undefined ? file : `accepted/${mutant.design}.ts`;
  const mutated = await applyMutant(readFileSync(join(repository, 'solutions', task, design), 'utf8'), mutant);
  if ('problem' in mutated) throw new Error(mutated.problem);
  book.write(`tasks/${task}/${file}`, mutated.code);
}

function diagramsIn(page: string) {
  return Array.from(read(page).matchAll(/<script type="application\/json" class="run">(.*?)<\/script>/g))
    .flatMap(([, json = '']) => JSON.parse(json) as NamedDiagram[])
    .map(({ diagram }) => diagram);
}

const markedIn = ({ rows, fault }: Diagram) => fault && rows[fault.row]?.number;

const task6 = 'task-06-live-commitment';
const cases = [
  {
    run: 'a missed expectation',
    task: 'task-05-election-restriction',
    mistake: 'L5-NO-WAIT',
    only: /^resets the/,
    marker: '▶',
    has: 'seed',
  },
  {
    run: 'a shrunk run',
    task: task6,
    mistake: 'L6-ACK-EARLY',
    only: /^never reports/,
    marker: '✗',
    has: 'shrunkFrom',
  },
  {
    run: 'an isolated run',
    task: task6,
    mistake: 'L6-STALE-AWAIT',
    only: /^ignores old/,
    flags: ['--isolated', '--unsafe'],
    marker: '✗',
    has: 'shrunkFrom',
  },
  {
    run: "the explorer's run",
    task: 'task-12-paxos-accept',
    mistake: 'L12-OWN-VALUE',
    only: /^chooses one value,|^never lets/,
    marker: '✗',
    has: 'states',
  },
];

test.each(cases)(
  'all reports mark the same event of $run ($mistake)',
  async ({ task, mistake, only, flags = [], marker, has }) => {
    copyTask(book, task, only);
    await writeFirstMutant(task, mistake);
    const { out } = await grade(task, '--html', 'report.html', ...flags);
    const { result } = (await readLastRun(book.root, task)) ?? {};
    const { failure, diagram } = (result && counterexampleOf(result)) ?? {};
    expect(failure).toHaveProperty(has);
    const event = failure?.faultyEvent;
    expect(event).toBeDefined();
    expect(out).toMatch(new RegExp(`▶ +#${event} `));
    // The report draws only the tail of a long run.
    const firstDrawn = diagram?.rows.find(({ number }) => number !== undefined)?.number ?? 0;
    expect(diagram && markedIn(diagram)).toBe(firstDrawn <= (event ?? 0) ? event : undefined);
    expect(diagramsIn('report.html')).toContainEqual(diagram);

    const replay = await grade('replay', task, '--html', 'replay.html', ...flags);
    expect(replay.out).toMatch(new RegExp(`event ${event}\\b.*${marker}`));
    expect(replay.out).toMatch(new RegExp(`\\n${marker} +#${event} `));
    // Only the report adds this sentence to a violated requirement.
    const summary = diagram?.ending?.summary.replace(/ This run doesn't meet that requirement\.$/, '');
    const replayed = diagramsIn('replay.html').find(({ ending }) => ending && summary?.endsWith(ending.summary));
    expect(replayed && markedIn(replayed)).toBe(event);
  },
);
