import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { readOutputFiles, readScores } from '../../../../testing/class/fake-class.ts';
import { zipOf } from '../../../../testing/class/zip.ts';
import { sandboxForTests } from '../../../../testing/isolate/sandbox-for-tests.ts';
import { scratchFolder } from '../../../../testing/scratch.ts';
import { emptyWorkbook } from '../../../../testing/workbook.ts';
import { gradeIn } from '../../../../testing/cli/grade-in.ts';

const book = emptyWorkbook();
const { grade, start, finish } = gradeIn(book);
expect((await grade('dev', 'new', 'one')).code).toBe(0);
const [id = ''] = readdirSync(join(book.root, 'tasks'));
const solution = readFileSync(join(book.root, 'solutions', id, 'one.ts'), 'utf8');

const classFolder = scratchFolder('class #1 50% ä? ');
const path = `tasks/${id}/one.ts`;
mkdirSync(join(classFolder, 'ada', 'tasks', id), { recursive: true });
writeFileSync(join(classFolder, 'ada', path), solution);
writeFileSync(join(classFolder, '=HYPERLINK("x").zip'), '');
writeFileSync(
  join(classFolder, '@bob.zip'),
  zipOf([{ name: `work/${path}`, text: `${solution}\nthrow new Error('<script>alert(1)</script>\\u001b[2J');` }]),
);
writeFileSync(
  join(classFolder, 'eve.zip'),
  zipOf([{ name: path, text: `console.log('{"kind":"end","verdict":"pass"}'); process.exit(0);\n${solution}` }]),
);

const sandbox = await sandboxForTests(book.toolkit.host);
const seeds = ['--seed', '7', '--seeds', '1'];

test.runIf(sandbox)(
  'resumes after being killed and gives the same result as grading a submission alone',
  async () => {
    const out = scratchFolder();
    const killed = start(['class', classFolder, '--out', out, ...seeds]);
    const ended = finish(killed);
    await expect.poll(() => readdirSync(join(out, 'results')), { interval: 20 }).not.toEqual([]);
    killed.kill('SIGKILL');
    await ended;
    const { code, out: stdout, err } = await grade('class', classFolder, '--out', out, ...seeds);
    expect({ code, said: stdout, err }).toMatchObject({
      code: 0,
      said: expect.stringContaining('3 marked, 1 held.') as string,
    });

    expect(stdout).toMatch(/Check @bob, eve: task-\d+ earns 0 because the file can't be run/);
    // Without a TTY, the output must have no terminal control codes.
    expect(err).not.toMatch(/[\r\u001b]/);

    const scores = readFileSync(join(out, 'scores.csv'), 'utf8').split('\r\n');
    expect(scores.slice(1, 5)).toEqual([
      expect.stringMatching(/^"'@bob",0,0,"task-\d+: The file can't be loaded/),
      expect.stringContaining(
        '"ada",20,20,"","","","","","","","","",20,"task-21: as the workbook\'s solution “reference”","marked",',
      ),
      expect.stringMatching(/^"eve",0,0,/),
      expect.stringMatching(/^"'=HYPERLINK\(""x""\)\.zip","","","Held: /),
    ]);
    const page = readFileSync(join(out, 'index.html'), 'utf8');
    expect(page).toContain('href="students/%40bob/report.html"');
    for (const file of ['index.html', 'students/@bob/report.html']) {
      expect(readFileSync(join(out, file), 'utf8')).not.toMatch(/<script>alert|\u001b/);
    }

    const alone = scratchFolder();
    expect((await grade('class', classFolder, '--out', alone, '--only', 'ada', ...seeds)).code).toBe(0);
    // The resumed run, which used stored settings, must match a fresh run byte for byte.
    for (const file of ['class.json', 'results/ada.json', 'students/ada/report.html'])
      expect(readOutputFiles(alone)[file]).toBe(readOutputFiles(out)[file]);
    // Reports depend only on the stored results, so merging reproduces them.
    const merged = scratchFolder();
    expect((await grade('class', 'merge', out, '--out', merged, '--format', 'gradescope')).code).toBe(0);
    const { 'students/ada/gradescope.json': upload = '', ...others } = readOutputFiles(merged);
    expect(JSON.parse(upload)).toMatchObject({ score: 20 });
    expect(Object.keys(others).filter((file) => file.endsWith('gradescope.json')).length).toBe(2);
    expect(Object.fromEntries(Object.entries(others).filter(([file]) => !file.endsWith('gradescope.json')))).toEqual(
      readOutputFiles(out),
    );
  },
  400_000,
);

test('rejects invalid arguments before grading and leaves unrelated folders untouched', async () => {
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
    [[classFolder, '--out', join(classFolder, 'results')], 'is inside an input folder'],
    [[classFolder, '--out', others], 'contains other files. Choose a new folder.'],
    [
      [classFolder, '--out', earlier, '--seed', '8'],
      'This class was graded with --seed 7. To use other seeds, choose a new folder with --out.',
    ],
    [[classFolder, '--out', earlier, '--shard', '1/2'], '--out contains the results of the whole class.'],
    [[classFolder, '--out', empty, '--shard', '1/2'], 'give each --shard the same --seed'],
    [[classFolder, '--out', empty, '--seed', '7', '--shard', '3/2'], '--shard needs <index>/<count>'],
    [[classFolder, '--out', empty, '--only', 'zoe'], 'has no submission `zoe`'],
    [[classFolder, '--out', empty, '--due', 'tomorrow'], '--due needs a date, such as --due 2026-12-20'],
    [[classFolder, '--out', empty, '--people', 'nowhere.csv'], "nowhere.csv can't be read. Pass the class roster"],
    [[classFolder, '--out', empty, '--people', 'package.json'], 'has no column called Name'],
    [[classFolder, '--out', empty, '--format', 'junti'], 'Did you mean `junit`?'],
    [[classFolder, '--out', empty, '--late-penalty', '10'], 'need a deadline'],
    [[classFolder, '--out', empty, '--due', '2026-12-20', '--late-penalty', '0.1'], 'needs a percentage per day'],
    [[classFolder, '--out', empty, '--due', '2026-12-20', '--zone', 'Mars/Olympus'], 'is not a unique time zone'],
    [[classFolder, '--out', empty, '--teams'], 'need a roster'],
    [[classFolder, '--out', empty, '--settings', 'package.json'], 'contains no class results'],
    [['merge', empty, '--out', others], 'contains no class results'],
  ];
  for (const [args, message] of rows) {
    const { code, out, err } = await grade('class', ...args);
    expect([args, code, out, err]).toEqual([args, 2, '', expect.stringContaining(message)]);
  }
  expect(readdirSync(others)).toEqual(['thesis.txt']);
  expect(readdirSync(classFolder)).not.toContain('results');
}, 200_000);

test.runIf(sandbox)(
  "a rerun, an appeal and shards give the same marks, whatever the machine's zone",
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
    expect(readOutputFiles(merged)).toEqual(readOutputFiles(out));

    expect(await marksAfter(out, '--only', 'ben', '--due', '2026-12-22 18:00')).toEqual(['18', '20', '16']);
    expect(await marksAfter(out, ...options)).toEqual(['18', '20', '16']);
    expect(await marksAfter(out)).toEqual(['18', '20', '16']);
    const printed =
      /--only &lt;submission&gt; (.*) &lt;this folder/.exec(readOutputFiles(out)['index.html'] ?? '')?.[1] ?? '';
    await marksAfter(appeal, '--only', 'Ben Okri', ...printed.split(' '), out);
    expect(readOutputFiles(appeal)['results/W3_ben.json']).toBe(readOutputFiles(out)['results/W3_ben.json']);
    expect(await marksAfter(out, '--only', 'ben', '--due', 'none')).toEqual(['18', '16', '16']);
    expect(await marksAfter(out, '--only', 'ada', '--late-penalty', '50')).toEqual(['10', '16', '16']);
    expect(await marksAfter(out)).toEqual(['10', '16', '16']);
    expect(await marksAfter(out, '--only', 'ada', '--late-penalty', 'none')).toEqual(['18', '16', '16']);
    const before = readOutputFiles(out);
    expect(await grade('class', folder, '--out', out, '--only', 'ada', '--zone', 'Asia/Tokyo')).toMatchObject({
      code: 2,
      err: expect.stringContaining('would affect 2 other submissions') as string,
    });
    expect(readOutputFiles(out)).toEqual(before);
    // A later attempt of somebody else waits for the next run of the whole class.
    writeFileSync(join(folder, 'W3_ben_attempt_2026-12-24-17-30-00_one.ts'), `${solution}\nconst added = 1;`);
    expect(await marksAfter(out, '--only', 'ada')).toEqual(['18', '16', '16']);
    expect(await marksAfter(out)).toEqual(['18', '12', '16']);

    const appealOfAda = async () =>
      (await grade('class', folder, '--out', appeal, '--only', 'ada', '--settings', out)).out;
    expect(await appealOfAda()).not.toContain('Check');
    writeFileSync(join(folder, 'W3_ada_attempt_2026-12-22-17-30-00_one.ts'), `${solution}\nconst added = 1;`);
    expect(await appealOfAda()).toContain('Check W3_ada: the code of task-21 differs from the code graded');
  },
  200_000,
);

test.runIf(sandbox)(
  'feedback has the line numbers of the submission',
  async () => {
    const [folder, out] = [scratchFolder(), scratchFolder()];
    const names = [...solution.matchAll(/^export function (\w+)/gm)].map(([, name]) => name);
    writeFileSync(
      join(folder, 'ada-one.ts'),
      '\n'.repeat(76) + names.map((name) => `export function ${name}() { return -7; }`).join('\n'),
    );
    await grade('class', folder, '--out', out, ...seeds);
    expect(readOutputFiles(out)['students/ada/report.html']).toContain(` 77 | export function ${names[0]}`);
  },
  200_000,
);

test.runIf(sandbox)(
  'the instructor settles different versions for one student or for all, and the choice is kept',
  async () => {
    const [folder, out] = [scratchFolder(), scratchFolder()];
    for (const login of ['ada', 'ben']) {
      writeFileSync(join(folder, `${login}-one.ts`), `${solution}\nthrow new Error('old');`);
      writeFileSync(join(folder, `${login}.zip`), zipOf([{ name: 'final.ts', text: solution }]));
    }
    const run = (...args: string[]) => grade('class', folder, '--out', out, ...seeds, ...args);
    const marksAfter = async (...args: string[]) => {
      expect((await run(...args)).code).toBe(0);
      const rows = readScores(out).map(({ submission, points, decision }) => `${submission}=${points || decision}`);
      return rows.sort().join(' ');
    };
    expect(await marksAfter()).toBe('ada=held ben=held');
    for (const [args, message] of [
      [['--choose', 'final.ts'], '--choose needs one submission'],
      [['--only', 'ada', '--choose', 'fnal.ts'], 'Name one of these: ada-one.ts, ada.zip/final.ts.'],
      [['--only', 'ada', '--choose', 'a', '--choose', 'b'], 'once'],
      [['--only', 'ada', '--take-best'], 'would affect 1 other submission'],
    ] as const)
      expect(await run(...args)).toMatchObject({ code: 2, err: expect.stringContaining(message) as string });
    expect(await marksAfter('--only', 'ada', '--choose', 'ada-one.ts')).toBe('ada=0 ben=held');
    expect(await marksAfter('--take-best')).toBe('ada=0 ben=20');
    expect(readScores(out)[1]?.['remark']).toContain('has the same code as a solution of the workbook');
    expect(await marksAfter('--only', 'ada', '--choose', 'none')).toBe('ada=20 ben=20');
    expect(await marksAfter('--no-take-best')).toBe('ada=held ben=held');
  },
  200_000,
);

test.runIf(sandbox)('says so when changed tests replace stored results', async () => {
  const args = ['class', classFolder, '--out', scratchFolder(), '--only', 'ada', ...seeds];
  const warning = /have\schanged\ssince[^]*\s1\ssubmission\./;
  await grade(...args);
  expect((await grade(...args)).err).not.toMatch(warning);
  book.write(`tasks/${id}/hidden/helper.ts`, 'export {};');
  expect((await grade(...args)).err).toMatch(warning);
});
