import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { inflateRawSync } from 'node:zlib';
import glob from 'fast-glob';
import { afterEach, describe, expect, test, vi } from 'vitest';
import { readAllMutants } from '../../../../teaching/authoring/mutant-files.ts';
import { zipOf } from '../../../../testing/class/zip.ts';
import { loadMistakes } from '../../../../grading/diagnosis/load-mistakes.ts';
import { sandboxForTests } from '../../../../testing/isolate/sandbox-for-tests.ts';
import { copyTask, SHORT_TESTS } from '../../../../testing/copy-task.ts';
import { scratchFolder } from '../../../../testing/scratch.ts';
import { emptyWorkbook } from '../../../../testing/workbook.ts';
import { ARCHIVE_PATH, unpackArchive } from '../../../../grading/workbook/archive.ts';
import { gradeIn } from '../../../../testing/cli/grade-in.ts';

const repository = join(import.meta.dirname, '../../../../..');
const book = emptyWorkbook();
const { grade } = gradeIn(book);
expect((await grade('dev', 'new', 'one', '--number', '41')).code).toBe(0);
const sandbox = await sandboxForTests(book.toolkit.host);

const [TASK, SOLUTION] = ['tasks/task-41-one', 'solutions/task-41-one'];
const read = (path: string): string => readFileSync(join(book.root, path), 'utf8');
const [starter, reference] = [read(`${TASK}/one.ts`), read(`${SOLUTION}/one.ts`)];
const flat = (text: string): string => text.replaceAll(/\s+/g, ' ');
const ownFiles = (): string[] => glob.sync('{tasks,solutions}/**/ours-*', { cwd: book.root }).sort();

/** Wrong from three servers on, in a design of its own. */
const UNANIMOUS = `// Written by Zenobia Quill.
export const majority = (everybodyOfZq: readonly string[]): number => {
  const label = \`\${everybodyOfZq.length} \\\`servers\\\`\`; /* Zenobia */
  return Number.parseInt(label);
};
`;
const returning = (value: string): string => reference.replace(/return .*;/, `return ${value};`);

async function add(source: string | Buffer, ...args: string[]) {
  writeFileSync(join(book.root, 'wrong.ts'), source);
  const { code, out, err } = await grade(
    'dev',
    'mistake',
    args[0] === '3' ? (args.shift() ?? '') : '41',
    'wrong.ts',
    ...args,
  );
  return { code, out: flat(out), err: flat(err) };
}

async function report(source: string, ...command: string[]): Promise<string> {
  book.write(`${TASK}/one.ts`, source);
  const { out } = await grade('41');
  return flat(command.length > 0 ? (await grade(...command)).out : out);
}

afterEach(() => {
  for (const file of ownFiles()) rmSync(join(book.root, file), { recursive: true });
  book.write(`${TASK}/one.ts`, starter);
  book.write(`${SOLUTION}/one.ts`, reference);
  vi.unstubAllEnvs();
});

describe.runIf(sandbox)('grade dev mistake', () => {
  test('names a wrong file, keeps the words as text, and survives a new reference', async () => {
    const sentence =
      'it\'s "all" `servers`, ${not} \\ half, however long a sentence it takes to say so to a student who reads it';
    const fix = "Don't wait for `all`.\nUse ${half} */";
    const typed = `${sentence.replace(' half', '\nhalf')}.`;
    const added = await add(Buffer.from(`\ufeff${UNANIMOUS.replaceAll('\n', '\r\n')}`, 'utf16le'), typed, '--fix', fix);
    const id = 'OURS-41-ALL-SERVERS-NOT';
    expect(added).toMatchObject({ code: 0, err: '' });
    expect(added.out).toContain(`Added ${id} to task-41.`);
    expect(added.out).toContain('wrong results in 3 examples');
    expect(added.out).toContain(`Most likely: ${sentence}`);
    expect(await loadMistakes(book.root)).toContainEqual(expect.objectContaining({ id, title: sentence, fix }));
    expect(await report(UNANIMOUS)).toContain(`Most likely: ${sentence}`);
    expect(await report(returning('servers.length'), 'hint', '41', '--all')).toContain(flat(fix));

    const files = ownFiles();
    const texts = files.map(read);
    expect(files).toHaveLength(3);
    expect(texts.join()).not.toContain('Zenobia');
    for (const [i, file] of files.entries()) {
      if (!file.endsWith('.ts')) continue;
      const args = ['node_modules/oxfmt/bin/oxfmt', '--stdin-filepath', file];
      expect(execFileSync(process.execPath, args, { cwd: repository, input: texts[i] }).toString()).toBe(texts[i]);
    }
    book.write('tsconfig.ours.json', JSON.stringify({ extends: './tsconfig.json', include: [TASK, SOLUTION] }));
    const tsc = [join(book.root, 'node_modules/typescript/bin/tsc'), '--project', 'tsconfig.ours.json'];
    expect(spawnSync(process.execPath, tsc, { cwd: book.root, encoding: 'utf8' }).stdout).toBe('');

    book.write(`${SOLUTION}/one.ts`, 'export const majority = (all: readonly string[]) => (all.length >> 1) + 1;\n');
    rmSync(join(book.root, files.find((file) => file.endsWith('.json')) ?? ''));
    expect((await grade('dev', 'outcomes', '--mistake', id)).code).toBe(0);
    expect(ownFiles().map(read)).toEqual(texts);
    const checked = await grade('dev', 'check', '--mistake', id, '--json');
    expect(JSON.parse(checked.out)).toMatchObject({ exitCode: 0, totals: { mutants: 1, named: 1 } });
  });

  test('adds forms to a mistake, and says when mistakes collide', async () => {
    expect((await add(returning('3'), 'a constant', '--id', 'ours-fixed')).out).toContain('1 edit of the reference');
    expect((await add(returning('5'), '--id', 'OURS-FIXED')).out).toContain('Added another form of OURS-FIXED');
    expect((await add(returning('2 + 3'), 'a constant', '--id', 'OURS-FIXED')).out).toContain('nothing was written');
    for (const value of ['3', '5']) expect(await report(returning(value))).toContain('Most likely: a constant');
    expect((await add(returning('7'), 'other words', '--id', 'OURS-FIXED')).err).toContain('exists with other words');
    expect((await add(returning('7'), 'a constant')).err).toContain('use --id OURS-FIXED');

    const half = returning('Math.ceil(servers.length / 2)');
    expect((await add(half, 'первая')).out).toContain(
      'Most likely: первая It collides with L41-HALF, so both are named',
    );
    expect((await add(half, 'вторая')).out).toMatch(/Added OURS-41-2 .* collides with OURS-41, so both/);
    expect((await add(half, 'third')).out).toContain('a report names none');
  });

  test('a file without a wrong fixed row is recognized together with its faulty function', async () => {
    const row =
      "{ name: 'nine', tags: ['generated'], calls: [{ call: 'majority', with: [...'abcdefghi'] }], returns: 5, because: 'Half is 4.' }";
    const rule = "{ id: 'MAJORITY', name: 'A majority is more than half', source: 'Raft §5.3' }";
    book.write(
      `${TASK}/hidden/ours-large.test.ts`,
      `import { table, test } from '#harness/suite';\ntest('large', () => table({ rule: ${rule}, rows: [${row}] }));`,
    );
    book.write(`${TASK}/hidden/ours-large.json`, '[{ "name": "large", "points": 1, "source": "Raft §5.3" }]');
    const source = returning('Math.min(3, (servers.length >> 1) + 1)');
    expect((await add(source, 'at most three', '--id', 'OURS-CAP')).out).toContain('that the bug is in majority');
    expect(await report(source)).toContain('Most likely: at most three');
    expect((await grade('dev', 'check', '--mistake', 'OURS-CAP')).code).toBe(0);
  });

  test('the file runs only in the sandbox, and is skipped without one', async () => {
    const marker = join(scratchFolder(), 'ran');
    const write = `(globalThis as any).process?.getBuiltinModule?.('node:fs').writeFileSync(${JSON.stringify(marker)}, '');`;
    expect((await add(write + UNANIMOUS, 'all servers', '--id', 'OURS-ALL')).code).toBe(0);
    const texts = ownFiles().map(read);
    for (const command of ['outcomes 41 --mutants', 'check 41'])
      expect((await grade('dev', ...command.split(' '))).code).toBe(0);
    expect(await readAllMutants(book.root, 'task-41-one')).not.toContainEqual(
      expect.objectContaining({ mistake: 'OURS-ALL' }),
    );

    vi.stubEnv('PATH', scratchFolder());
    for (const command of ['outcomes 41 --mutants', 'check 41']) {
      const { code, err } = await grade('dev', ...command.split(' '));
      expect([code, flat(err)]).toEqual([0, expect.stringContaining('ours-all.mutants.ts: it has untrusted code')]);
    }
    expect((await add(write + returning('3'), 'a constant')).err).toContain('The sandbox needs bubblewrap');
    expect(ownFiles().map(read)).toEqual(texts);
    expect(existsSync(marker)).toBe(false);
    // As a learner's own file, it does leave the marker.
    await report(write + UNANIMOUS);
    expect(existsSync(marker)).toBe(true);
  });

  test.each([
    ['passes the tests', reference, ['words']],
    ['majority, which is not written', starter, ['words']],
    ["doesn't load", 'export function majority( {', ['words']],
    ['does not export `majority`', 'export const other = 1;', ['words']],
    ["doesn't load", `throw new Error('at once');\n${reference}`, ['words']],
    ['plain text', '{\\rtf1 export function majority', ['words']],
    ['is empty', '\n', ['words']],
    ['larger than 64 KiB', UNANIMOUS + ' '.repeat(70_000), ['words']],
    ['The sentence is empty', UNANIMOUS, [' \n']],
    ['Add a sentence', UNANIMOUS, []],
    ['with your own sentence', UNANIMOUS, ['<what the code does wrong>']],
    ['--fix is empty', UNANIMOUS, ['words', '--fix', ' ']],
    ['L41-HALF is taken', UNANIMOUS, ['words', '--id', 'l41-half']],
    ['--id needs letters', UNANIMOUS, ['words', '--id', '../ours-up']],
    ['only once', UNANIMOUS, ['words', '--id', 'OURS-A', '--id', 'OURS-B']],
  ])('says "%s", and writes nothing', async (message, source, args) => {
    expect(await add(source, ...args)).toEqual({ code: 2, out: '', err: expect.stringContaining(message) as string });
    expect(ownFiles()).toEqual([]);
  });

  test('refuses what is no file', async () => {
    symlinkSync(join(book.root, SOLUTION, 'one.ts'), join(book.root, 'link.ts'));
    for (const [path, message] of Object.entries({
      'no.ts': 'does not exist',
      tasks: 'is a folder',
      'link.ts': 'is a link',
    }))
      expect((await grade('dev', 'mistake', '41', path, 'words')).err).toContain(`${path} ${message}`);
  });

  test('the class page gives the command, after which the class and its editions name the mistake', async () => {
    const downloads = scratchFolder();
    const out = "results of '$(week 1)'";
    mkdirSync(join(downloads, 'ben $(x)'));
    writeFileSync(join(downloads, 'ben $(x)/one.ts'), UNANIMOUS.replace('Zenobia Quill', 'Ben, who has a longer file'));
    writeFileSync(join(downloads, 'zenobia.zip'), zipOf([{ name: 'quill/one.ts', text: UNANIMOUS }]));
    writeFileSync(join(downloads, 'cem.zip'), zipOf([{ name: 'one.ts', text: returning('3') }]));
    const gradeClass = (...args: string[]) => grade('class', downloads, '--tasks', '41', '--seed', '7', ...args);
    for (const part of [1, 2]) await gradeClass('--shard', `${part}/2`, '--out', `part${part}`);
    expect(flat((await grade('class', 'merge', 'part1', 'part2', '--out', out)).out)).toContain('1 shared failure');

    const page = read(`${out}/index.html`);
    expect(page.match(/(?<=<h3 class="share"><strong>)[^<]+/g)).toEqual(['2 of 3', '1 of 3']);
    const entities: Record<string, string> = { '&#x27;': "'", '&quot;': '"', '&lt;': '<', '&gt;': '>' };
    const command = /"command">(.*)<\/pre>/.exec(page)?.[1]?.replaceAll(/&[^;]+;/g, (one) => entities[one] ?? one);
    const script = `npx() { printf '%s\\n' "$@"; }; ${command}`;
    const words = execFileSync('bash', ['-c', script], { encoding: 'utf8' }).trim().split('\n').slice(1, -1);
    expect(words).toEqual(['dev', 'mistake', 'task-41', expect.stringContaining(`${out}/unnamed/task-41-`)]);
    expect(read(words[3] ?? '')).toBe(UNANIMOUS);
    const sentence = 'every server has to agree';
    expect((await grade(...words, sentence)).code).toBe(0);

    expect(flat((await gradeClass('--out', out)).out)).toContain(`2 × task-41: ${sentence}`);
    expect(read(`${out}/students/zenobia/report.html`)).toContain(sentence);
    expect(readdirSync(join(book.root, out, 'unnamed'))).toHaveLength(1);

    // This form's path has a name too.
    book.write('zenobia/quill.ts', UNANIMOUS.replace('(label)', '(label) + 1'));
    expect((await grade('dev', 'mistake', '41', 'zenobia/quill.ts', 'one more than all')).code).toBe(0);
    expect(ownFiles().map(read).join()).toContain('everybodyOfZq');
    for (const path of ['README.md', 'package-lock.json', 'LICENSE', '.gitignore'])
      cpSync(join(repository, path), join(book.root, path));
    for (const path of await glob(['tasks/*.{md,json}', 'tasks/{comparisons,figures,production}/**'], {
      cwd: repository,
    }))
      cpSync(join(repository, path), join(book.root, path));
    const [handout, site] = [join(scratchFolder(), 'hand-out'), join(scratchFolder(), 'site')];
    for (const [edition, folder] of Object.entries({ handout, site })) {
      const { code, err } = await grade(edition, folder, '--tasks', '41', '--solutions');
      expect(code, err).toBe(0);
      const contents = await unpackedText(folder);
      expect(contents.includes(sentence)).toBe(true);
      const [digest = 'none'] =
        /\w{6}=\w{6}/.exec(read(`${SOLUTION}/ours-41-every-server-has.mutant-outcomes.json`)) ?? [];
      expect(contents.includes(digest)).toBe(true);
      expect(contents.match(/zenobia|\bquill\b|everybodyOfZq|parseInt\(label/gi)).toBeNull();
    }
    const archive = unpackArchive(readFileSync(join(handout, ARCHIVE_PATH)));
    expect(Object.keys(archive?.code ?? {})).toContain(`${TASK}/mistakes/ours-41-every-server-has.ts`);
    symlinkSync(join(repository, 'node_modules'), join(handout, 'node_modules'), 'junction');
    const learner = gradeIn({
      ...book,
      root: handout,
      write: (path, text) => writeFileSync(join(handout, path), text),
    });
    await learner.grade();
    writeFileSync(join(handout, TASK, 'one.ts'), returning('servers.length'));
    expect(flat((await learner.grade('41')).out)).toContain(`Most likely: ${sentence}`);
  }, 900_000);

  describe('in a task with steps', () => {
    const design = readFileSync(join(repository, 'solutions/task-03-commitment/commitment.ts'), 'utf8');
    const unfinished = (body: string): string => `import { notWritten, type QuorumView } from '#harness';
export const quorumMatch = (view: QuorumView): number => { ${body} };
export const nextCommitIndex = (): number => notWritten('nextCommitIndex');
`;

    test('records an unfinished file in its step', async () => {
      copyTask(book, 'task-03-commitment', SHORT_TESTS);
      const { out } = await add(
        unfinished('return view.voters.length + 700;'),
        '3',
        'it counts servers',
        '--id',
        'OURS-N',
      );
      expect(out).toMatch(/examples of step 1, .* the whole file.* Most likely: it counts servers/);
      const checked = await grade('dev', 'check', '--mistake', 'OURS-N', '--minimal', '--seeds', '1', '--json');
      expect(JSON.parse(checked.out)).toMatchObject({ exitCode: 0, totals: { mutants: 1, named: 1 } });
    }, 900_000);

    test.each([
      ['shows a slip instead', design.replace('sort((a, b) => b - a)', 'sort().reverse()')],
      ['shows the type error in line 2', unfinished('return ballotsIn(view as never);')],
      ['just as code does in which that step is not begun', design.replace(/^ {2}if \(termAt.*\n/m, '')],
    ])(
      'says that the report %s',
      async (message, source) => {
        copyTask(book, 'task-03-commitment', SHORT_TESTS);
        expect((await add(source, '3', 'some words')).out).toContain(message);
      },
      900_000,
    );
  });
});

/** Returns the paths and texts of all files in a folder, with the packed ones unpacked. */
async function unpackedText(folder: string): Promise<string> {
  const texts = (await glob('**', { cwd: folder, dot: true })).map((path) => {
    const bytes = readFileSync(join(folder, path));
    try {
      return `${path}\n${inflateRawSync(bytes).toString()}`;
    } catch {
      return `${path}\n${bytes.toString()}`;
    }
  });
  return texts.join('\n');
}
