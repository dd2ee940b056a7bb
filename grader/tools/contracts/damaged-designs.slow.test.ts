import { readFileSync } from 'node:fs';
import { beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { diagnose } from '../../grading/diagnosis/diagnose.ts';
import { loadMistakes } from '../../grading/diagnosis/load-mistakes.ts';
import { renderReport } from '../../learning/report/html/page.ts';
import { emptyWorkbook } from '../../learning/study/workbook.ts';
import { plain } from '../../learning/report/terminal/layout/paint.ts';
import { runLines } from '../../learning/report/terminal/run-lines.ts';
import { gradeCode, root, sandbox } from '../../testing/grade-code.ts';
import { runVariants } from '../../testing/harness/variants.ts';
import { discover } from '../../grading/workbook/discover.ts';
import { referenceIn } from '../../grading/workbook/solutions.ts';
import { damagedDesigns } from './damaged-designs.ts';
import { sample } from '../../testing/sample.ts';

// Narration and diagnosis are allowed to give up on malformed data.
beforeEach(() => void vi.stubEnv('GRADE_STRICT', undefined));
const { tasks } = await discover(root);
const mistakes = await loadMistakes(root);
const [count, seed] = [3, 3];

test.for(sample(tasks, 2))('damaged outputs in $id get a verdict and a report', async (task) => {
  const designs = damagedDesigns(root, task, count, seed);
  const names = task.manifest.tests.filter(({ suite }, i) => suite === 'unit' || (i + seed) % 6 === 0);
  const wanted = (name: string) => names.some((one) => one.name === name);
  const { result, cleanUp } = await runVariants(root, designs, { seeds: 1, explainsOneStep: true, wanted });
  onTestFinished(cleanUp);
  expect(result.graderError).toBeUndefined();
  for (const [i, { tests, problem }] of result.tasks.entries())
    expect(problem ?? tests.find(({ verdict }) => verdict === 'grader-error'), designs[i]?.name).toBeUndefined();
  const diagnosed = await diagnose(result, { root, mistakes, withCode: false });
  expect(runLines(diagnosed, { root, width: 80, paint: plain }).join()).toContain('points');
  expect(await renderReport('html', diagnosed, emptyWorkbook, root)).toContain('points');
});

test.each([
  ['task-09-snapshots', 'trim', '{ ...result, entries: [...result.entries, undefined] }'],
  ['task-11-paxos-prepare', 'onPromise', '[...result, undefined]'],
  ['task-14-multi-paxos', 'onPrepare', 'result.accepted ? { ...result, accepted: [undefined] } : result'],
])('a gap in a list in %s fails at %s, with its value and path', async (task, name, damage) => {
  const reference = readFileSync(referenceIn(root, task) ?? '', 'utf8');
  const code = `${reference.replace(new RegExp(`export (async )?function ${name}\\(`), '$1function undamaged(')}
export function ${name}(...args) {
  const damage = (result) => result && (${damage});
  const result = undamaged(...args);
  return result instanceof Promise ? result.then(damage) : damage(result);
}`;
  const { result, failure } = await gradeCode(task, code);
  expect(failure?.summary).toMatch(new RegExp(`^${name} returned .*\\] is undefined, but the contract requires \\{`));
  expect(failure?.place?.function).toBe(name);
  if (!sandbox) return;
  const isolated = await gradeCode(task, code, { host: sandbox });
  expect(isolated.failure?.summary).toBe(failure?.summary);
  expect(isolated.result.points).toBe(result.points);
});
