import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { discover } from '../../workbook/discover.ts';
import {
  bareVitest,
  gradeCommand,
  measureCommand,
  solvedWorkbook,
  type Command,
  type Cost,
} from './measure-command.ts';

/*
 * Measures the cold-start time and peak total memory of commands in a solved workbook, relative to `vitest run` with
 * one empty test.
 *
 *   npm run proof -- speed commands
 */

const ROUNDS = 3;

/** Deliberate bugs, each an edit of a reference solution. */
const BUGS = {
  'a mistake': ['task-03-commitment', 'termAt(quorumIndex) !== currentTerm', 'false'],
  'an endless loop': [
    'task-03-commitment',
    'const quorumIndex = quorumMatch(view);',
    'const quorumIndex = quorumMatch(view);\n  while (termAt(quorumIndex) !== currentTerm);',
  ],
  'a growing array': [
    'task-03-commitment',
    'const quorumIndex = quorumMatch(view);',
    'const quorumIndex = quorumMatch(view);\n  for (const seen = []; ; ) seen.push({ ...view });',
  ],
  'a retry storm': ['task-11-paxos-prepare', 'RETRY_MIN_MS + Math.floor(ctx.random() * RETRY_JITTER_MS)', '1'],
} as const;

/** Returns a command that grades a task of the solved workbook with one of `BUGS`. */
async function gradeBug(root: string, name: keyof typeof BUGS): Promise<Command> {
  const [id, find, replace] = BUGS[name];
  const path = (await discover(root)).tasks.find((task) => task.id === id)?.submission ?? '';
  const reference = readFileSync(path, 'utf8');
  if (!reference.includes(find)) throw new Error(`The edit for ${name} does not apply to the reference of ${id}.`);
  return {
    ...gradeCommand(root, id, '--no-cache'),
    exitCode: 1,
    edit: { path, code: reference.replace(find, replace) },
  };
}

const solved = await solvedWorkbook();
try {
  const grade = (...args: readonly string[]): Command => gradeCommand(solved, ...args, '--no-cache');
  const commands: Readonly<Record<string, Command>> = {
    'vitest run, one empty test': bareVitest(solved),
    grade: gradeCommand(solved),
    'grade task-01': grade('task-01'),
    'grade task-03': grade('task-03'),
    'grade task-03, a mistake': await gradeBug(solved, 'a mistake'),
    'grade task-03, endless loop': await gradeBug(solved, 'an endless loop'),
    'grade task-11, retry storm': await gradeBug(solved, 'a retry storm'),
    'one core, a mistake': { ...(await gradeBug(solved, 'a mistake')), hasOneCore: true },
    'one core, a growing array': { ...(await gradeBug(solved, 'a growing array')), hasOneCore: true },
    'one core, retry storm': { ...(await gradeBug(solved, 'a retry storm')), hasOneCore: true },
    'grade task-03 --isolated': grade('task-03', '--isolated', '--unsafe'),
    'grade task-10': grade('task-10'),
    'grade lock-service': grade('lock-service'),
    'grade membership': grade('membership'),
    'grade view-change': grade('view-change'),
    'grade viewstamped': grade('viewstamped'),
    'grade whole-raft': grade('whole-raft'),
    'grade all': grade('all'),
    'grade all, cached': gradeCommand(solved, 'all'),
  };
  // The first start compiles the grader.
  await measureCommand(gradeCommand(solved));
  let baselineMs = NaN;
  for (const [name, command] of Object.entries(commands)) {
    const costs: Cost[] = [];
    const { edit } = command;
    const original = edit ? readFileSync(edit.path, 'utf8') : '';
    if (edit) writeFileSync(edit.path, edit.code);
    for (let round = 0; round < ROUNDS; round++) costs.push(await measureCommand(command));
    if (edit) writeFileSync(edit.path, original);
    const ms = Math.min(...costs.map((cost) => cost.ms));
    if (Number.isNaN(baselineMs)) baselineMs = ms;
    console.log(
      `${name.padEnd(28)} ${(ms / 1000).toFixed(2).padStart(7)} s   ratio ${(ms / baselineMs).toFixed(2).padStart(6)}   ${Math.max(
        ...costs.map(({ mb }) => mb),
      )
        .toFixed(0)
        .padStart(5)} MB`,
    );
  }
} finally {
  rmSync(solved, { recursive: true, force: true });
}
