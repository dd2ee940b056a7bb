import { execFileSync, spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { COMPLETE_FLAG } from '../command-context.ts';
import { commandWords } from '../command-table.ts';
import { copyTask } from '../../../testing/copy-task.ts';
import { emptyWorkbook } from '../../../testing/workbook.ts';
import { gradeIn } from '../../../testing/cli/grade-in.ts';

const book = emptyWorkbook();
const { grade } = gradeIn(book);
for (const task of ['task-03-commitment', 'task-12-paxos-accept']) copyTask(book, task);

/** Returns the completions for the last of `words`. */
async function complete(...words: string[]): Promise<string[]> {
  const { code, out, err } = await grade(COMPLETE_FLAG, 'grade', ...words);
  expect({ code, err }).toEqual({ code: 0, err: '' });
  return out.split('\n').filter((line) => line !== '');
}

test('completes the first word to a command or a task', async () => {
  const all = await complete('');
  expect(all).toEqual(expect.arrayContaining([...commandWords, 'all', 'task-03-commitment', 'task-12-paxos-accept']));
  expect(all.filter((word) => /[ :$]/.test(word))).toEqual([]);
  expect(await complete('deb')).toEqual(['debug']);
});

test('completes a task by folder name or number', async () => {
  expect(await complete('replay', 'task-0')).toEqual(['task-03-commitment']);
  expect(await complete('hint', '1')).toEqual(['12']);
  expect(await complete('0')).toEqual(['03']);
  expect(await complete('task-12-paxos-accept', 'task-0')).toEqual(['task-03-commitment']);
});

test("completes a command's options, subcommands and formats", async () => {
  expect(await complete('solution', '3', '--d')).toEqual(['--design', '--diff']);
  expect(await complete('debug', '3', '--')).toEqual(expect.arrayContaining(['--seed', '--test', '--port']));
  expect(await complete('debug', '3', '--des')).toEqual([]);
  expect(await complete('handout', 'out', '--no-')).toEqual(['--no-walkthroughs', '--no-color']);
  expect(await complete('dev', 'ch')).toEqual(['check']);
  expect(await complete('dev', 'mi')).toEqual(['mistake']);
  expect(await complete('dev', 'mistake', '3', '')).toEqual([]);
  expect(await complete('report', '--format', 'gr')).toEqual(['gradescope']);
});

test('the bash script defines `grade` and its completion', async () => {
  const { code, out } = await grade('completion', 'bash');
  expect(code).toBe(0);
  const script = `${out}\nCOMP_WORDS=(grade solution task-03); COMP_CWORD=2; _grade_complete; printf '%s\\n' "\${COMPREPLY[@]}"`;
  expect(execFileSync('bash', ['-c', script], { encoding: 'utf8' })).toBe('task-03-commitment\n');
  expect(execFileSync('bash', ['-c', `${out}\ngrade --version`], { encoding: 'utf8' })).toMatch(/^\d+\.\d+\.\d+\n$/);
});

test('the zsh and fish scripts name the grader and parse if the shell is installed', async () => {
  for (const shell of ['zsh', 'fish']) {
    const { out } = await grade('completion', shell);
    expect(out).toContain(join(book.root, 'grader/bin/grade.js'));
    const { error, status } = spawnSync(shell, ['-n'], { input: out });
    if (!error) expect(status).toBe(0);
  }
});

test('lists the supported shells for an unknown one', async () => {
  const { code, err } = await grade('completion', 'csh');
  expect(code).toBe(2);
  expect(err).toContain('bash, zsh, fish');
});

test.each([
  ...commandWords.filter((word) => word !== 'dev'),
  'dev mistake',
  'dev check',
  'dev starters',
  'dev outcomes',
  'dev puzzles',
  'dev new',
])('%s has examples in its help', async (command) => {
  const { code, out } = await grade(...command.split(' '), '--help');
  expect(code).toBe(0);
  expect(out).toMatch(/\nExamples:\n +(?:\S+ )*grade \S/);
});

test.each([
  [['solutoin', '3'], '`solution`'],
  [['debgu', '3'], '`debug`'],
  [['completions'], '`completion`'],
  [['task-03-comitment'], '`task-03-commitment`'],
] as const)('suggests a correction for the typo in %j', async (args, suggestion) => {
  const { code, err } = await grade(...args);
  expect(code).toBe(2);
  expect(err).toContain(`Did you mean ${suggestion}?`);
});

test('the commands and their options are those in the snapshot', async () => {
  const lines: string[] = [];
  // The loop also visits the subcommands that it adds.
  const commands = new Set<string>(['', ...commandWords]);
  for (const command of commands) {
    const { out } = await grade(...command.split(' ').filter(Boolean), '--help');
    const [help = ''] = out.split(/^Examples:/m);
    const options = (help.match(/^ {2,6}-[\w-]+(?:, --[\w-]+)*/gm) ?? []).flatMap(
      (one) => one.match(/--[\w-]+/g) ?? [],
    );
    lines.push(`${`grade ${command}`.trim()}: ${options.sort().join(' ')}\n`);
    const section = (command && /^Commands:\n(?:.+\n)+/m.exec(help)?.[0]) ?? '';
    for (const subcommand of section.match(/(?<=^ {2}npx grade )\w+ \w[\w-]*/gm) ?? []) commands.add(subcommand);
  }
  await expect(lines.sort().join('')).toMatchFileSnapshot('golden/options.txt');
});
