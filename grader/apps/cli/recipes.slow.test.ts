import { spawnSync } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import glob from 'fast-glob';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { scratchFolder } from '../../testing/scratch.ts';
import { emptyWorkbook } from '../../testing/workbook.ts';
import { gradeIn } from '../../testing/cli/grade-in.ts';

/*
 * Tests the course platform recipes in RESULTS.md. Each test imitates a platform as documented: it places the learner's
 * file, runs the recipe and reads the results. A scratch folder stands in for the file system's root, and a trivial
 * task keeps the tests fast.
 */

const book = emptyWorkbook();
const { grade } = gradeIn(book);
expect((await grade('dev', 'new', 'one')).code).toBe(0);
const [id = ''] = readdirSync(join(book.root, 'tasks'));
const solution = readFileSync(join(book.root, 'solutions', id, 'one.ts'), 'utf8');
const starter = readFileSync(join(book.root, 'tasks', id, 'one.ts'), 'utf8');

const fakeRoot = scratchFolder();
symlinkSync(book.root, join(fakeRoot, 'workbook'), 'junction');

const sections = readFileSync(new URL('../../docs/RESULTS.md', import.meta.url), 'utf8').split(/^## /m);

/** Returns the code blocks of one language from a platform's section of RESULTS.md. */
function recipe(platform: string, language: string): readonly string[] {
  const section = sections.find((one) => one.startsWith(`${platform}\n`)) ?? '';
  return Array.from(section.matchAll(/^```(\w+)\n([^]*?)^```$/gm)).flatMap(([, found, text = '']) =>
    found === language ? [text] : [],
  );
}

function adaptToFixture(script: string): string {
  return script
    .replaceAll(/(?<=[ "])(?=\/(?:workbook|grade|autograder)\b)/g, fakeRoot)
    .replaceAll('grader/bin/grade.js', 'grade.mjs')
    .replaceAll('task-03-commitment/commitment.ts', `${id}/one.ts`)
    .replaceAll('commitment.ts', 'one.ts')
    .replaceAll('task-03', id);
}

/** Writes an executable file under the fake root and returns its path. */
function writeExecutable(path: string, text: string): string {
  const file = join(fakeRoot, path);
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, text, { mode: 0o755 });
  return file;
}

function run(command: string, args: readonly string[] = [], env: NodeJS.ProcessEnv = {}): number | null {
  return spawnSync(command, args, { cwd: book.root, env: { ...process.env, ...env }, stdio: 'ignore' }).status;
}

const read = (file: string): unknown => JSON.parse(readFileSync(join(fakeRoot, file), 'utf8'));
const broken = 'export const one = (=>';

test.skipIf(process.platform === 'win32')(
  'the PrairieLearn entry point exits with 0 and writes the results',
  () => {
    const info = JSON.parse(`{${recipe('PrairieLearn', 'json')[0] ?? ''}}`) as {
      gradingMethod: string;
      externalGradingOptions: { entrypoint: string };
    };
    expect(info).toMatchObject({
      gradingMethod: 'External',
      externalGradingOptions: { entrypoint: '/grade/tests/run.sh' },
    });
    const entry = writeExecutable(
      info.externalGradingOptions.entrypoint,
      adaptToFixture(recipe('PrairieLearn', 'bash')[0] ?? ''),
    );
    const submit = (text: string): unknown => {
      writeExecutable('grade/student/one.ts', text);
      expect(run(entry)).toBe(0);
      return read('grade/results/results.json');
    };
    expect(submit(solution)).toMatchObject({ gradable: true, score: 1 });
    expect(submit(broken)).toMatchObject({
      gradable: false,
      format_errors: [expect.stringContaining('does not compile')],
    });
  },
  200_000,
);

test.skipIf(process.platform === 'win32')(
  'the Exercism test runner exits with 0, writes the results to the output folder and leaves the workbook alone',
  () => {
    const script = adaptToFixture(recipe('Exercism', 'bash')[0] ?? '');
    mkdirSync(join(fakeRoot, 'output'));
    const modificationTimes = (): readonly string[] =>
      glob
        .sync('**', { cwd: book.root, dot: true, followSymbolicLinks: false, stats: true })
        .map(({ path, stats }) => `${path} ${stats?.mtimeMs}`)
        .sort();
    const before = modificationTimes();
    const submit = (text: string, seconds = 150): unknown => {
      const runner = writeExecutable('run.sh', script.replace(' 17 ', ` ${seconds} `));
      writeExecutable('solution/one.ts', text);
      expect(
        run(runner, ['one', join(fakeRoot, 'solution/'), join(fakeRoot, 'output/')], { TMPDIR: scratchFolder() }),
      ).toBe(0);
      return read('output/results.json');
    };
    expect(submit(solution)).toMatchObject({
      version: 3,
      status: 'pass',
      tests: expect.arrayContaining([
        expect.objectContaining({ status: 'pass', test_code: expect.any(String) as string }),
      ]) as unknown,
    });
    expect(submit(broken)).toMatchObject({
      version: 3,
      status: 'error',
      message: expect.stringContaining('does not compile') as string,
    });
    writeExecutable('solution/.meta/exemplar.ts', solution);
    expect(submit(starter)).not.toMatchObject({ status: 'pass' });
    expect(submit(`${solution}\n/(a+)+b/.test('a'.repeat(99));`, 1)).toMatchObject({
      status: 'error',
      message: expect.stringContaining('took too long') as string,
    });
    expect(modificationTimes()).toEqual(before);
  },
  200_000,
);

interface Step {
  readonly id?: string;
  readonly run?: string;
  readonly uses?: string;
  readonly env?: Readonly<Record<string, string>>;
  readonly with?: Readonly<Record<string, string>>;
}

test.skipIf(process.platform === 'win32')(
  'the GitHub Classroom workflow passes its results to the reporter',
  () => {
    const workflow = parse(
      readFileSync(new URL('../../../templates/github-classroom.yml', import.meta.url), 'utf8'),
    ) as {
      readonly name: string;
      readonly jobs: Readonly<Record<string, { readonly steps: readonly Step[] }>>;
    };
    // GitHub Classroom reads grades only from a workflow and job with these names.
    expect([workflow.name, Object.keys(workflow.jobs)]).toEqual(['Autograding Tests', ['run-autograding-tests']]);
    const { steps = [] } = workflow.jobs['run-autograding-tests'] ?? {};
    const report = (text: string): unknown => {
      book.write(`tasks/${id}/one.ts`, text);
      const outputs = new Map<string, string>();
      for (const step of steps.filter((one) => one.id !== undefined)) {
        const file = writeExecutable('outputs', '');
        expect(
          run('bash', ['-e', writeExecutable('step.sh', adaptToFixture(step.run ?? ''))], {
            GITHUB_OUTPUT: file,
            GITHUB_ACTIONS: 'true',
          }),
        ).toBe(0);
        for (const line of readFileSync(file, 'utf8').trimEnd().split('\n'))
          outputs.set(
            `steps.${step.id}.outputs.${line.slice(0, line.indexOf('='))}`,
            line.slice(line.indexOf('=') + 1),
          );
      }
      const reporter = steps.find(({ uses }) => uses?.includes('autograding-grading-reporter'));
      const results = (reporter?.with?.['runners'] ?? '').split(',').map((runner) => {
        const encoded = (reporter?.env?.[`${runner.toUpperCase()}_RESULTS`] ?? '').replace(
          /\$\{\{ (.+?) \}\}/,
          (_, name: string) => outputs.get(name) ?? '',
        );
        return JSON.parse(Buffer.from(encoded, 'base64').toString()) as {
          readonly status: string;
          readonly max_score: number;
          readonly tests: readonly { readonly score: number }[];
        };
      });
      return results.map(
        ({ status, max_score: maxScore, tests }) =>
          `${status}: ${tests.reduce((sum, { score }) => sum + score, 0)}/${maxScore}`,
      );
    };
    expect(report(solution)).toEqual(['pass: 20/20']);
    expect(report(broken)).toEqual(['error: 0/20']);
  },
  200_000,
);
