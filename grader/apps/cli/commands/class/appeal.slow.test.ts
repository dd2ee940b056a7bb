import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readOutputFiles, readScores } from '../../../../testing/class/fake-class.ts';
import { scratchFolder } from '../../../../testing/scratch.ts';
import { emptyWorkbook } from '../../../../testing/workbook.ts';
import { gradeIn } from '../../../../testing/cli/grade-in.ts';

const book = emptyWorkbook();
const { grade } = gradeIn(book);
for (const name of ['one', 'two', 'three']) await grade('dev', 'new', name);
// New tasks all export the same functions, so one file would count for each of them.
for (const [id, suffix] of Object.entries({ 'task-22-two': 'B', 'task-23-three': 'C' })) renameExports(id, suffix);
const solutions = {
  'one.ts': readFileSync(join(book.root, 'solutions/task-21-one/one.ts'), 'utf8'),
  'two.ts': readFileSync(join(book.root, 'solutions/task-22-two/two.ts'), 'utf8'),
};
const [submissions, results, roster] = [scratchFolder(), scratchFolder(), join(scratchFolder(), 'class.csv')];

function renameExports(id: string, suffix: string): void {
  const manifest = JSON.parse(readFileSync(join(book.root, 'tasks', id, 'task.json'), 'utf8')) as { exports: string[] };
  const names = new RegExp(`\\b(?:${manifest.exports.join('|')})\\b`, 'g');
  for (const folder of [join(book.root, 'tasks', id), join(book.root, 'solutions', id)])
    for (const name of readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((one) =>
      /\.(?:ts|json)$/.test(one),
    ))
      writeFileSync(join(folder, name), readFileSync(join(folder, name), 'utf8').replace(names, `$&${suffix}`));
}

function handIn(student: string, file: keyof typeof solutions): void {
  const folder = join(submissions, `${student}_assignsubmission_file`);
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, file), solutions[file]);
}

function writeRoster(dayOfBen: number): void {
  const rows = ['Participant 1,Ada,,40,2026-12-20 12:00', `Participant 2,Ben,,40,2026-12-${dayOfBen} 12:00`];
  writeFileSync(roster, ['Identifier,Full name,Grade,Maximum grade,Last modified (submission)', ...rows].join('\n'));
}

async function gradeInto(out: string, ...args: readonly string[]): Promise<string> {
  const { code, out: printed, err } = await grade('class', submissions, '--out', out, '--unsafe', ...args);
  expect({ code, err }).toEqual({ code: 0, err });
  return `${err}\n${printed}`.replaceAll(results, 'results').replace(/\s+/g, ' ');
}

handIn('Ada_1', 'one.ts');
handIn('Ada_1', 'two.ts');
handIn('Ben_2', 'one.ts');
writeRoster(20);
await gradeInto(results, '--people', roster, '--seeds', '1', '--due', '2026-12-20', '--late-penalty', '10%');
await gradeInto(results, '--only', 'Ada', '--mark', '33', '--reason', 'Agreed.');

test('each appeal is about its student, and leaves the marks of earlier appeals alone', async () => {
  const appeal = scratchFolder();
  expect(await gradeInto(appeal, '--only', 'Ada', '--settings', results)).toMatch(
    /Ada: 33 of 40, set by hand.* Unchanged/,
  );
  const printed = await gradeInto(appeal, '--only', 'Ben', '--settings', results);
  expect(printed).toMatch(/Mark of Ben: 20 of 40\. Unchanged.* also has 1 mark from earlier appeals/);
  expect(printed).not.toMatch(/Ada\b|not graded yet|same code|left unchanged/);
  expect(readOutputFiles(appeal)['upload/gradebook.csv']).toMatch(/Ada,33\s+Participant 2,Ben,20/);
}, 120_000);

test("an appeal and a shard know the class's tasks and earlier times", async () => {
  const [appeal, part] = [scratchFolder(), scratchFolder()];
  expect(await gradeInto(appeal, '--only', 'Ben', '--settings', results)).toContain('Ben: 20 of 40. Unchanged');
  expect(readScores(appeal)[0]?.['remark']).toBe('task-22: no file was handed in.');
  handIn('Ben_2', 'two.ts');
  writeRoster(23);
  const options = ['--settings', results, '--people', roster];
  expect(await gradeInto(appeal, '--only', 'Ben', ...options)).toContain('Ben: 34 of 40. Raised: it is 20 in');
  await gradeInto(part, '--shard', '1/1', ...options);
  expect((await grade('class', 'merge', part, '--out', results)).out).toContain('Marks raised: Ben 20 → 34.');
}, 120_000);

test('--only is given once', async () => {
  const { code, err } = await grade('class', submissions, '--out', results, '--only', 'Ada', '--only', 'Ben');
  expect([code, err]).toEqual([2, expect.stringContaining('only once')]);
});
