import { createHash } from 'node:crypto';
import { mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import glob from 'fast-glob';

/** Measures what isn't known yet; `undefined` where it is only to be looked up, and isn't known. */
export type Remember = <T>(name: string, inputs: string, measure: () => Promise<T>) => Promise<T | undefined>;

/** Keeps each result as it comes, by a hash of all that it depends on: whoever is killed goes on from there. */
export function cacheIn(root: string, { onlyKnown }: { readonly onlyKnown: boolean }): Remember {
  const folder = join(root, 'node_modules/.cache/the-consensus-proof');
  mkdirSync(folder, { recursive: true });
  return async <T>(name: string, inputs: string, measure: () => Promise<T>): Promise<T | undefined> => {
    const file = join(folder, `${name}-${createHash('sha256').update(inputs).digest('hex').slice(0, 16)}.json`);
    try {
      return JSON.parse(readFileSync(file, 'utf8')) as T;
    } catch {
      if (onlyKnown) return undefined;
    }
    const measured = await measure();
    writeFileSync(`${file}.draft`, JSON.stringify(measured));
    renameSync(`${file}.draft`, file);
    return measured;
  };
}

/** What a verdict on a task depends on besides the code that is judged: the harness, the task's suites, and the references around it. */
export async function judgedBy(root: string, task: string): Promise<string> {
  const ignore = ['**/*.test.ts', '**/testing/**'];
  const files = [
    ...(await glob(
      [
        'grader/{api,harness,protocols}/**/*.ts',
        'grader/runner/**/*.ts',
        'solutions/*/*.ts',
        '!solutions/*/mutants.ts',
      ],
      { cwd: root, ignore },
    )),
    ...(await glob(`tasks/${task}/{task.json,contract.ts,hidden/*.ts}`, { cwd: root })),
  ];
  return textOf(root, files);
}

/** What the diagnosis of a planted mistake depends on besides. */
export async function diagnosedBy(root: string, task: string): Promise<string> {
  const files = await glob(
    [
      `solutions/${task}/**/*.ts`,
      'grader/diagnosis/**/*.ts',
      `tasks/{${task},shared-mistakes}/**/*.ts`,
      '!**/*.test.ts',
    ],
    { cwd: root },
  );
  return (await judgedBy(root, task)) + textOf(root, files);
}

/** What the proof of a task's suites depends on: whatever judges, and every design, since capstones stand on those of other tasks. */
export async function provenBy(root: string, task: string): Promise<string> {
  const judges = [
    'package-lock.json',
    'grader/{api,authoring,diagnosis,harness,protocols,results,runner,study,support,workbook}/**/*.ts',
    'grader/cli/commands/dev/*.ts',
    'tasks/shared-mistakes/**/*.ts',
  ];
  const files = await glob(
    [
      ...judges,
      'solutions/*/{,accepted/}!(*mutants).ts',
      `solutions/${task}/*mutants.ts`,
      `tasks/${task}/**/*.{ts,json}`,
    ],
    {
      cwd: root,
      ignore: ['grader/**/*.test.ts'],
    },
  );
  return process.version + textOf(root, files);
}

function textOf(root: string, files: readonly string[]): string {
  return [...files]
    .sort()
    .map((file) => `${file}\n${readFileSync(join(root, file), 'utf8')}`)
    .join('\n');
}
