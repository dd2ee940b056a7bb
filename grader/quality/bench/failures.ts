import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { mutantName } from '../../authoring/mutant.ts';
import { readAllMutants } from '../../authoring/mutant-files.ts';
import { mutateDesign } from '../../authoring/mutate-design.ts';
import type { Task } from '../../results/model.ts';
import { REFERENCE } from '../../workbook/designs-in.ts';
import { discover } from '../../workbook/discover.ts';
import { referenceIn } from '../../workbook/reference-in.ts';
import { gradeCommand, measureCommand, solvedWorkbook, type Cost } from './measure-command.ts';

/*
 * Measures the wall time and CPU time of grading mutants, relative to the reference that they are made from. Run it with
 * `npm run proof -- speed failures`, or with other task ids as the arguments of the bundle that this command leaves.
 */

const DEFAULT_TASKS = ['task-03-commitment', 'task-14-multi-paxos', 'membership', 'whole-raft'];
const MUTANTS_PER_TASK = 3;

async function measureTask(root: string, { id, submission }: Task): Promise<void> {
  const grade = (code: string, exitCode: number): Promise<Cost> => {
    writeFileSync(submission, code);
    return measureCommand({ ...gradeCommand(root, id, '--no-cache'), exitCode });
  };
  const reference = referenceIn(root, id) ?? '';
  const mutants = (await readAllMutants(root, id)).filter(({ design = REFERENCE }) => design === REFERENCE);
  const evenlySpaced = mutants.filter((_, i) => (i * MUTANTS_PER_TASK) % mutants.length < MUTANTS_PER_TASK);
  for (const mutant of evenlySpaced) {
    const mutated = await mutateDesign(root, reference, mutant);
    if ('problem' in mutated) throw new Error(`${id}: ${mutated.problem}.`);
    const failing = await grade(mutated.code, 1);
    // Each mutant has a baseline of its own, because the machine's load changes.
    const passing = await grade(readFileSync(reference, 'utf8'), 0);
    const compare = (key: 'ms' | 'cpuMs'): string =>
      `${(failing[key] / 1000).toFixed(2).padStart(6)} s, ratio ${(failing[key] / passing[key]).toFixed(2)}`;
    console.log(`${id.padEnd(20)} wall ${compare('ms')}   CPU ${compare('cpuMs')}   ${mutantName(mutant)}`);
  }
}

const solved = await solvedWorkbook();
try {
  // The first start compiles the grader.
  await measureCommand(gradeCommand(solved));
  const ids = process.argv.length > 2 ? process.argv.slice(2) : DEFAULT_TASKS;
  for (const task of (await discover(solved)).tasks) if (ids.includes(task.id)) await measureTask(solved, task);
} finally {
  rmSync(solved, { recursive: true, force: true });
}
