import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { bytesOf, readScores } from '../../../class/testing/fake-class.ts';
import { zipOf } from '../../../class/testing/zip.ts';
import { realFence } from '../../../isolate/testing/real-fence.ts';
import { scratchFolder } from '../../../testing/scratch.ts';
import { emptyWorkbook } from '../../../testing/workbook.ts';
import { gradeIn } from '../../testing/grade-in.ts';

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
      '"ada",20,20,"","","","","","","","","",20,"task-21: as the workbook’s solution “reference”"',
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
    [[empty, '--out', earlier], 'has no submissions. Each must be a folder or zip that contains `tasks`.'],
    [[class_, '--out', join(class_, 'results')], 'is inside an input folder'],
    [[class_, '--out', others], 'contains other files. Choose a new folder.'],
    [
      [class_, '--out', earlier, '--seed', '8'],
      'This class was graded with --seed 7. To use other seeds, choose a new folder with --out.',
    ],
    [[class_, '--out', earlier, '--shard', '1/2'], '--out contains the results of the whole class.'],
    [[class_, '--out', empty, '--shard', '1/2'], 'give each --shard the same --seed'],
    [[class_, '--out', empty, '--seed', '7', '--shard', '3/2'], '--shard needs <index>/<count>'],
    [[class_, '--out', empty, '--only', 'zoe'], 'has no submission `zoe`'],
    [[class_, '--out', empty, '--due', 'tomorrow'], '--due needs a date, such as --due 2026-12-20'],
    [[class_, '--out', empty, '--people', 'nowhere.csv'], "nowhere.csv can't be read. Pass the class roster"],
    [[class_, '--out', empty, '--people', 'package.json'], 'has no column called Name'],
    [[class_, '--out', empty, '--format', 'junti'], 'Did you mean `junit`?'],
    [[class_, '--out', empty, '--late-penalty', '10'], 'need a deadline'],
    [[class_, '--out', empty, '--due', '2026-12-20', '--late-penalty', '0.1'], 'needs a percentage per day'],
    [[class_, '--out', empty, '--due', '2026-12-20', '--zone', 'Mars/Olympus'], 'is not a unique time zone'],
    [[class_, '--out', empty, '--teams'], 'need a roster'],
    [[class_, '--out', empty, '--settings', 'package.json'], 'contains no class results'],
    [['merge', empty, '--out', others], 'contains no class results'],
  ];
  for (const [args, says] of rows) {
    const { code, out, err } = await grade('class', ...args);
    expect([args, code, out, err]).toEqual([args, 2, '', expect.stringContaining(says)]);
  }
  expect(readdirSync(others)).toEqual(['thesis.txt']);
  expect(readdirSync(class_)).not.toContain('results');
}, 200_000);

test.runIf(fence)(
  'a rerun, an appeal and shards give the same marks, whatever the machine’s zone',
  async () => {
    const [folder, out, appeal, merged] = [scratchFolder(), scratchFolder(), scratchFolder(), scratchFolder()];
    const roster = join(scratchFolder(), 'people.csv');
    writeFileSync(roster, 'Name,Username,Extension\nAda King,ada,1 day\nBen Okri,ben,\nCem Öz,cem,\n');
    for (const login of ['ada', 'ben', 'cem'])
      writeFileSync(join(folder, `W3_${login}_attempt_2026-12-22-17-30-00_one.ts`), solution);
    const options = [...seeds, '--people', roster, '--due', '2026-12-20 18:00 Europe/Berlin', '--late-penalty', '10%'];
    const marksAfter = async (into: string, ...args: string[]) => {
      const { code, err } = await grade('class', folder, '--out', into, ...args);
      expect([code, err]).toEqual([
        0,
        expect.stringContaining('Due Sunday 2026-12-20 18:00:00 Europe/Berlin (UTC+01:00)'),
      ]);
      return readScores(into).map(({ points }) => points);
    };
    expect(await marksAfter(out, ...options)).toEqual(['18', '16', '16']);

    vi.stubEnv('TZ', 'America/Los_Angeles');
    const parts = [scratchFolder(), scratchFolder()];
    for (const [i, part] of parts.entries()) await marksAfter(part, '--settings', out, '--shard', `${i + 1}/2`);
    await grade('class', 'merge', ...parts, '--out', merged);
    expect(bytesOf(merged)).toEqual(bytesOf(out));

    expect(await marksAfter(out, '--only', 'ben', '--due', '2026-12-22 18:00')).toEqual(['18', '20', '16']);
    expect(await marksAfter(out, ...options)).toEqual(['18', '20', '16']);
    expect(await marksAfter(out)).toEqual(['18', '20', '16']);
    const printed = /--only &lt;submission&gt; (.*) &lt;this folder/.exec(bytesOf(out)['index.html'] ?? '')?.[1] ?? '';
    await marksAfter(appeal, '--only', 'Ben Okri', ...printed.split(' '), out);
    expect(bytesOf(appeal)['results/W3_ben.json']).toBe(bytesOf(out)['results/W3_ben.json']);
    expect(await marksAfter(out, '--only', 'ben', '--due', 'none')).toEqual(['18', '16', '16']);
    // The other marks would be those of the earlier penalty.
    expect(await marksAfter(out, '--only', 'ada', '--late-penalty', '50')).toEqual(['10', '', '']);
    expect(readdirSync(join(out, 'students'))).toEqual(['W3_ada']);

    const appealOfAda = async () =>
      (await grade('class', folder, '--out', appeal, '--only', 'ada', '--settings', out)).out;
    expect(await appealOfAda()).not.toContain('Check');
    writeFileSync(join(folder, 'W3_ada_attempt_2026-12-22-17-30-00_one.ts'), `${solution}\nconst added = 1;`);
    expect(await appealOfAda()).toContain('Check W3_ada: the code of task-21 differs from the code graded');
  },
  200_000,
);

test.runIf(fence)(
  'feedback has the line numbers of the submission',
  async () => {
    const [folder, out] = [scratchFolder(), scratchFolder()];
    const names = [...solution.matchAll(/^export function (\w+)/gm)].map(([, name]) => name);
    writeFileSync(
      join(folder, 'ada-one.ts'),
      '\n'.repeat(76) + names.map((name) => `export function ${name}() { return -7; }`).join('\n'),
    );
    await grade('class', folder, '--out', out, ...seeds);
    expect(bytesOf(out)['students/ada/report.html']).toContain(`${names[0]} (line 77)`);
  },
  200_000,
);
