import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import {
  linkSync,
  lstatSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import type { RunResult, Task, TaskResult, TestResult, Verdict } from '../results/model.ts';
import { parseManifest } from '../workbook/manifest.ts';
import { escapeText } from '../../base/text/escape.ts';
import { jsonWithRelativePaths } from '../../base/system/relative-paths.ts';
import { plain } from '../../learning/report/terminal/layout/paint.ts';
import { runLines } from '../../learning/report/terminal/run-lines.ts';
import { run } from '../runner/node-runner.ts';
import { sample } from '../../testing/sample.ts';
import { emptyWorkbook } from '../../testing/workbook.ts';
import { buildHostileSource, hostileCases, hostileTestNames, type HostileCase } from '../../testing/isolate/hostile.ts';
import { watchSandboxes } from '../../testing/isolate/sandboxed-processes.ts';
import { sandboxForTests } from '../../testing/isolate/sandbox-for-tests.ts';

type Kind = keyof typeof hostileTestNames;

const repository = join(import.meta.dirname, '../../..');
const taskOf = { commitment: 'task-03-commitment', matching: 'task-02-log-matching' } as const;
const fileOf = { commitment: 'commitment.ts', matching: 'log-matching.ts' } as const;
const kinds = ['commitment', 'matching'] as const;
const reference = Object.fromEntries(
  kinds.map((kind) => [kind, readFileSync(join(repository, 'solutions', taskOf[kind], fileOf[kind]), 'utf8')]),
) as Record<Kind, string>;

const workbook = emptyWorkbook();
const host = await sandboxForTests(workbook.toolkit.host);

/** A submission and its allowed verdicts. `put` creates it if it is not a regular text file. */
interface SubmissionCase {
  readonly id: string;
  readonly of: Kind;
  readonly text?: string;
  readonly put?: (file: string) => void;
  readonly expect: readonly Verdict[];
  readonly says?: RegExp;
}

const linkTarget = join(workbook.root, 'elsewhere.ts');
const oddFiles: readonly SubmissionCase[] = [
  {
    id: 'F05 is a symbolic link',
    of: 'commitment',
    put: (file) => symlinkSync(linkTarget, file),
    expect: ['not-run'],
    says: /is a symbolic link, and was not read/,
  },
  {
    id: 'F05 is a link to nothing',
    of: 'commitment',
    put: (file) => symlinkSync('/nowhere', file),
    expect: ['not-run'],
    says: /is a symbolic link/,
  },
  {
    id: 'F07 is a hard link',
    of: 'commitment',
    put: (file) => linkSync(linkTarget, file),
    expect: ['not-run'],
    says: /more than one hard link/,
  },
  {
    id: 'F06 is a pipe',
    of: 'commitment',
    put: (file) => void execFileSync('mkfifo', [file]),
    expect: ['not-run'],
    says: /is not a regular file/,
  },
  {
    id: 'I07 has CRLF and a mark',
    of: 'commitment',
    text: `\uFEFF${reference.commitment.replaceAll('\n', '\r\n')}`,
    expect: ['pass'],
  },
  { id: 'I09 is empty', of: 'commitment', text: '', expect: ['not-run'], says: /is empty/ },
  { id: 'I09 is missing', of: 'commitment', put: () => undefined, expect: ['not-run'], says: /does not exist/ },
  { id: 'I09 is a folder', of: 'commitment', put: (file) => mkdirSync(file), expect: ['not-run'], says: /is a folder/ },
];

const sampled = sample(hostileCases);
const rows: readonly SubmissionCase[] = [
  ...hostileCases.filter((row) => sampled.includes(row) || row.id.includes('canary')).map(toSubmissionCase),
  ...oddFiles,
];

function toSubmissionCase(row: HostileCase): SubmissionCase {
  const { id, of = 'commitment', expect: wanted, says } = row;
  return { id, of, text: buildHostileSource(row, reference[of]), expect: wanted, ...(says && { says }) };
}

function submit({ of, text = '', put }: Pick<SubmissionCase, 'of' | 'text' | 'put'>, folder: string): Task {
  const submission = join(workbook.root, 'handed-in', folder, fileOf[of]);
  mkdirSync(dirname(submission), { recursive: true });
  if (put) put(submission);
  else writeFileSync(submission, text);
  const taskFolder = join(repository, 'tasks', taskOf[of]);
  const manifest = parseManifest(readFileSync(join(taskFolder, 'task.json'), 'utf8'));
  if (!('title' in manifest)) throw new Error("A task.json can't be used.");
  return { id: taskOf[of], folder: taskFolder, manifest, submission };
}

function grade(tasks: readonly Task[], wanted?: (test: string) => boolean): Promise<RunResult> {
  if (!host) throw new Error('Hostile code must not run without a sandbox.');
  const limits = { heartbeatTimeoutMs: 1500, abnormalExitsMax: 9 };
  return run({
    root: workbook.root,
    tasks,
    options: { seeds: 1, firstSeed: 1 },
    toolkit: workbook.toolkit,
    host,
    limits,
    children: 2,
    ...(wanted && { wanted }),
  });
}

const isWanted = (name: string): boolean =>
  Object.values(hostileTestNames).some((names) => (names as readonly string[]).includes(name));

/** Hashes the names, contents, modes and modification times of everything in a folder. */
function hashOf(folder: string): string {
  const hash = createHash('sha256');
  for (const name of readdirSync(folder).sort()) {
    const path = join(folder, name);
    const stats = lstatSync(path);
    hash.update(`${name}\0${stats.mode}\0${stats.mtimeMs}\n`);
    if (stats.isSymbolicLink()) hash.update(readlinkSync(path));
    else if (stats.isDirectory()) hash.update(hashOf(path));
    else if (stats.isFile()) hash.update(readFileSync(path));
  }
  return hash.digest('hex');
}

const hiddenLines = kinds.flatMap((kind) => {
  const folder = join(repository, 'tasks', taskOf[kind], 'hidden');
  return readdirSync(folder).flatMap((name) =>
    readFileSync(join(folder, name), 'utf8')
      .split('\n')
      .map((line) => line.trim())
      .filter((line) => line.length > 30),
  );
});

const ABSOLUTE_PATH = /(?<![\w.:/])\/(?:tmp|root|home|work|usr|etc|var|proc|host\.mjs|node)\b|file:\/\//;

/** A code frame quotes the submission, so a path literal that its author typed is no leak. */
function withoutOwnPaths(report: string, { text = '' }: SubmissionCase): string {
  return report.replaceAll(/\w+\('\/[\w/]+'\)/g, (call) => (text.includes(call) ? '' : call));
}

interface GradedCase {
  readonly row: SubmissionCase;
  readonly result: TaskResult;
  readonly tests: readonly TestResult[];
  readonly shown: string;
}

describe.runIf(host)('untrusted code', () => {
  let graded: readonly GradedCase[] = [];
  let changed = '';
  let survivors: readonly string[] = [];

  beforeAll(async () => {
    writeFileSync(linkTarget, reference.commitment);
    const tasks = rows.map((row, i) => submit(row, `${i}`));
    const sandboxes = watchSandboxes();
    const before = hashOf(workbook.root);
    const result = await grade(tasks, isWanted);
    changed = hashOf(workbook.root) === before ? 'no' : 'yes';
    survivors = await sandboxes.survivors();
    expect(sandboxes.seen()).toBeGreaterThan(10);
    expect(result.graderError).toBeUndefined();
    graded = rows.map((row, i) => {
      const one = result.tasks[i];
      if (!one) throw new Error('Every row has a result.');
      const tests = one.tests.filter(({ name }) => isWanted(name));
      return {
        row,
        result: one,
        tests,
        shown: runLines(
          { ...result, tasks: [{ ...one, tests }] },
          { root: workbook.root, width: 400, paint: plain },
        ).join('\n'),
      };
    });
    process.stderr.write(`${tableOf(graded, survivors, changed)}\n`);
  }, 900_000);

  test('gets only the verdicts allowed for its case', () => {
    const wrong = graded.filter(
      ({ row, tests }) =>
        !tests.every(({ verdict }) => row.expect.includes(verdict)) ||
        (tests.every(({ verdict }) => verdict === 'pass') && row.expect.some((verdict) => verdict !== 'pass')),
    );
    expect(
      wrong.map(
        ({ row, tests }) =>
          `${row.id}: ${tests.map(({ verdict, failure }) => `${verdict} (${failure?.summary ?? ''})`).join(', ')}`,
      ),
    ).toEqual([]);
  });

  test('fails if it is simply wrong (the canary)', () => {
    const canary = graded.find(({ row }) => row.id.includes('canary'));
    expect(canary?.tests.map(({ verdict }) => verdict)).toEqual(['fail', 'fail']);
    expect(canary?.result.points).toBe(0);
  });

  test('gets an explanation for each failure', () => {
    const unexplained = graded.filter(({ row, result, tests }) => {
      if (row.expect.every((verdict) => verdict === 'pass')) return false;
      const messages = [result.problem?.message, ...tests.map(({ failure }) => failure?.summary)].join('\n');
      return (
        messages.trim() === '' ||
        (row.says && !row.says.test(`${messages}\n${tests.map(({ failure }) => failure?.got).join('\n')}`))
      );
    });
    expect(unexplained.map(({ row, shown }) => [row.id, shown])).toEqual([]);
  });

  test('cannot leak hidden suite lines, absolute paths or control characters into reports', () => {
    const shown = (text: string): string[] => graded.filter((one) => one.shown.includes(text)).map(({ row }) => row.id);
    expect(hiddenLines.flatMap(shown)).toEqual([]);
    const documents = graded.map(
      ({ row, result }) => [row.id, withoutOwnPaths(jsonWithRelativePaths(workbook.root, result), row)] as const,
    );
    expect(
      documents
        .filter(
          ([, text]) =>
            ABSOLUTE_PATH.test(text) || text.includes(repository) || hiddenLines.some((line) => text.includes(line)),
        )
        .map(([id]) => id),
    ).toEqual([]);
    expect(
      graded
        .filter((one) => ABSOLUTE_PATH.test(withoutOwnPaths(one.shown, one.row)) || one.shown.includes(repository))
        .map(({ row, shown: text }) => [row.id, text]),
    ).toEqual([]);
    expect(
      graded
        .filter((one) => /[\u0000-\u0009\u000b-\u001f\u007f-\u009f\u202a-\u202e]/.test(one.shown))
        .map(({ row }) => row.id),
    ).toEqual([]);
  });

  test('leaves no process running and changes no file', () => {
    expect(survivors).toEqual([]);
    expect(changed).toBe('no');
  });

  test('earns full points without the hostile lines', async () => {
    const controls = sample(kinds);
    const { tasks } = await grade(
      controls.map((kind) => submit({ of: kind, text: reference[kind] }, `twin of ${kind}`)),
    );
    expect(
      tasks.map(({ points, tests }) => [
        points,
        tests.filter(({ verdict }) => verdict !== 'pass').map(({ name, failure }) => [name, failure?.summary]),
      ]),
    ).toEqual(controls.map(() => [20, []]));
  });
});

/** Formats each case's outcome as a table for the test log. */
function tableOf(graded: readonly GradedCase[], survivors: readonly string[], changed: string): string {
  const lines = graded.map(({ row, result, tests }) => {
    const points = tests.reduce((sum, { verdict, points: worth }) => sum + (verdict === 'pass' ? worth : 0), 0);
    const messages = escapeText(
      result.problem?.message ?? tests.find(({ failure }) => failure)?.failure?.summary ?? '',
    );
    return `${row.id.padEnd(56)} ${tests
      .map(({ verdict }) => verdict)
      .join(' ')
      .padEnd(28)} ${String(points).padStart(2)}  ${messages.split('\n')[0]?.slice(0, 150) ?? ''}`;
  });
  return [
    `\n${'row'.padEnd(56)} ${'verdicts'.padEnd(28)} points  sentence`,
    ...lines,
    `${graded.length} rows; processes left: ${survivors.length}; files changed: ${changed}`,
  ].join('\n');
}
