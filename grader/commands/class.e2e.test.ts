import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { bytesOf } from '../class/testing/fake-class.ts';
import { zipOf } from '../class/testing/zip.ts';
import { realFence } from '../isolate/testing/real-fence.ts';
import { scratchFolder } from '../pipeline/testing/scratch.ts';
import { emptyWorkbook } from '../pipeline/testing/workbook.ts';
import { gradeIn } from './testing/grade-in.ts';

const book = emptyWorkbook();
const { grade, start, finish } = gradeIn(book);
expect((await grade('dev', 'new', 'one')).code).toBe(0);
const [id = ''] = readdirSync(join(book.root, 'tasks'));
const solution = readFileSync(join(book.root, 'solutions', id, 'one.ts'), 'utf8');

const class_ = scratchFolder('class #1 50% ä? ');
const path = `tasks/${id}/one.ts`;
mkdirSync(join(class_, 'ada', 'tasks', id), { recursive: true });
writeFileSync(join(class_, 'ada', path), solution);
writeFileSync(join(class_, '=HYPERLINK("x").zip'), '');
writeFileSync(
  join(class_, '@bob.zip'),
  zipOf([{ name: `work/${path}`, text: `${solution}\nthrow new Error('<script>alert(1)</script>\\u001b[2J');` }]),
);
writeFileSync(
  join(class_, 'eve.zip'),
  zipOf([{ name: path, text: `console.log('{"kind":"end","verdict":"pass"}'); process.exit(0);\n${solution}` }]),
);

const fence = await realFence(book.toolkit.host);
const seeds = ['--seed', '7', '--seeds', '1'];

test.runIf(fence)(
  'a grader that is killed goes on where it was, and everybody gets what they would get alone',
  async () => {
    const out = scratchFolder();
    const killed = start(['class', class_, '--out', out, ...seeds]);
    const ended = finish(killed);
    await expect.poll(() => readdirSync(join(out, 'results')), { interval: 20 }).not.toEqual([]);
    killed.kill('SIGKILL');
    await ended;
    const { code, out: said, err } = await grade('class', class_, '--out', out, ...seeds);
    expect({ code, said, err }).toMatchObject({
      code: 0,
      said: expect.stringContaining("3 submissions graded, 1 can't be graded") as string,
    });

    // Nobody sits at a terminal here.
    expect(err).not.toMatch(/[\r\u001b]/);

    const scores = readFileSync(join(out, 'scores.csv'), 'utf8').split('\r\n');
    expect(scores.slice(1, 5)).toEqual([
      expect.stringMatching(/^"'@bob",0,0,"task-\d+: The file can't be loaded/),
      '"ada",20,20,""',
      expect.stringMatching(/^"eve",0,0,/),
      expect.stringMatching(/^"'=HYPERLINK\(""x""\)\.zip","","","Not graded: /),
    ]);
    const page = readFileSync(join(out, 'index.html'), 'utf8');
    expect(page).toContain('href="students/%40bob/report.html"');
    for (const file of ['index.html', 'students/@bob/report.html']) {
      expect(readFileSync(join(out, file), 'utf8')).not.toMatch(/<script>alert|\u001b/);
    }

    const alone = scratchFolder();
    expect((await grade('class', class_, '--out', alone, '--only', 'ada', ...seeds)).code).toBe(0);
    // The first run has drawn the settings, the second found them there.
    for (const file of ['class.json', 'results/ada.json', 'students/ada/report.html'])
      expect(bytesOf(alone)[file]).toBe(bytesOf(out)[file]);
    // What is written comes from what is stored, on whatever machine that was.
    const merged = scratchFolder();
    expect((await grade('class', 'merge', out, '--out', merged, '--format', 'gradescope')).code).toBe(0);
    const { 'students/ada/gradescope.json': upload = '', ...others } = bytesOf(merged);
    expect(JSON.parse(upload)).toMatchObject({ score: 20 });
    expect(Object.keys(others).filter((file) => file.endsWith('gradescope.json')).length).toBe(2);
    expect(Object.fromEntries(Object.entries(others).filter(([file]) => !file.endsWith('gradescope.json')))).toEqual(
      bytesOf(out),
    );
  },
  400_000,
);

test('what can’t be meant so is said before anything is graded, and no folder of other files is written into', async () => {
  const [others, earlier, empty] = [scratchFolder(), scratchFolder(), scratchFolder()];
  writeFileSync(join(others, 'thesis.txt'), 'mine');
  const settings = {
    format: 'the-consensus/class',
    version: 1,
    firstSeed: 7,
    seeds: null,
    tasks: [id],
    shard: null,
    submissions: ['ada'],
    refused: [],
  };
  writeFileSync(join(earlier, 'class.json'), JSON.stringify(settings));
  const rows: readonly [readonly string[], string][] = [
    [['nowhere', '--out', empty], 'There is no folder nowhere.'],
    [[empty, '--out', earlier], 'has no submissions: each is a folder with `tasks` in it, or a zip of that.'],
    [[class_, '--out', join(class_, 'results')], 'lies in the folder that is read'],
    [[class_, '--out', others], 'has other files in it. Name a new folder.'],
    [
      [class_, '--out', earlier, '--seed', '8'],
      'This class was graded with --seed 7. For others, name a new folder with --out.',
    ],
    [[class_, '--out', earlier, '--shard', '1/2'], 'The results in --out are of the whole class.'],
    [[class_, '--out', empty, '--shard', '1/2'], 'give each --shard the same --seed'],
    [[class_, '--out', empty, '--seed', '7', '--shard', '3/2'], '--shard needs a part and how many there are'],
    [[class_, '--out', empty, '--only', 'zoe'], 'has no submission `zoe`'],
    [[class_, '--out', empty, '--due', 'tomorrow'], '--due needs a date, such as --due 2026-12-20'],
    [[class_, '--out', empty, '--people', 'nowhere.csv'], "nowhere.csv can't be read. Name the list of the class"],
    [[class_, '--out', empty, '--people', 'package.json'], 'has no column that is called Name'],
    [[class_, '--out', empty, '--format', 'junti'], 'Did you mean `junit`?'],
    [['merge', empty, '--out', others], 'has no results of a class'],
  ];
  for (const [args, says] of rows) {
    const { code, out, err } = await grade('class', ...args);
    expect([args, code, out, err]).toEqual([args, 2, '', expect.stringContaining(says)]);
  }
  expect(readdirSync(others)).toEqual(['thesis.txt']);
  expect(readdirSync(class_)).not.toContain('results');
}, 200_000);
