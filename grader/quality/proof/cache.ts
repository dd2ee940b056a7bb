import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { findFiles, type FilePatterns } from '../../support/find-files.ts';
import { SOLUTION_FOLDERS, solutionFolder, taskFolder, taskSubpath } from '../../workbook/task-folders.ts';

/** Returns the cached result for these inputs, or measures and stores it. */
export type MeasurementCache = <T>(name: string, inputs: string, measure: () => Promise<T>) => Promise<T>;

/**
 * Opens a disk cache keyed by a hash of each measurement's inputs. Results are stored immediately, so an interrupted
 * run can resume.
 */
export function openMeasurementCache(root: string): MeasurementCache {
  return async <T>(name: string, inputs: string, measure: () => Promise<T>): Promise<T> => {
    const file = cacheFile(root, name, inputs);
    if (existsSync(file)) return JSON.parse(readFileSync(file, 'utf8')) as T;
    const measured = await measure();
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(`${file}.draft`, JSON.stringify(measured));
    renameSync(`${file}.draft`, file);
    return measured;
  };
}

export function isCached(root: string, name: string, inputs: string): boolean {
  return existsSync(cacheFile(root, name, inputs));
}

function cacheFile(root: string, name: string, inputs: string): string {
  const hash = createHash('sha256').update(inputs).digest('hex').slice(0, 16);
  return join(root, 'node_modules/.cache/the-consensus-proof', `${name}-${hash}.json`);
}

const GRADING_SOURCES = 'grader/{api,harness,isolate,protocols,results,runner,support,workbook}/**/*.ts';

/**
 * Returns the sources that a task's verdicts depend on, apart from the submission: the grader, the test suites and the
 * reference solutions.
 */
export function gradingInputs(root: string, task: string): Promise<string> {
  return readInputs(root, {
    required: [
      GRADING_SOURCES,
      'package-lock.json',
      `${solutionFolder(task)}/*.ts`,
      `${taskFolder(task)}/{task.json,contract.ts,hidden/**}`,
    ],
    optional: [`${SOLUTION_FOLDERS}/*.ts`],
    ignore: [`${SOLUTION_FOLDERS}/*mutants.ts`],
  });
}

/** Returns the inputs of a task's verdicts and of the diagnoses of its mutants. */
export async function diagnosisInputs(root: string, task: string): Promise<string> {
  const diagnosis = await readInputs(root, {
    required: [
      'grader/{authoring,cli/commands/dev,diagnosis,report/diagram,report/terminal,report/views}/**/*.ts',
      `{solutions,tasks}/${taskSubpath(task)}/**/*.ts`,
    ],
    optional: ['tasks/shared-mistakes/**/*.ts'],
  });
  return (await gradingInputs(root, task)) + diagnosis;
}

/**
 * Returns the inputs of `dev check` for a task. They include the alternative correct solutions of all tasks, since some
 * tasks are checked in combination with others.
 */
export async function checkInputs(root: string, task: string): Promise<string> {
  const alternativeSolutions = await readInputs(root, { required: ['solutions/**/accepted/*.ts'] });
  return process.version + (await diagnosisInputs(root, task)) + alternativeSolutions;
}

/** Concatenates the paths and contents of the matching files, leaving out the grader's own tests. */
export async function readInputs(root: string, { ignore = [], ...patterns }: FilePatterns): Promise<string> {
  const files = await findFiles(root, {
    ...patterns,
    ignore: [...ignore, 'grader/**/*.test.ts', '**/testing/**', '**/node_modules/**'],
  });
  return files.map((file) => `${file}\n${readFileSync(join(root, file), 'utf8')}`).join('\n');
}
