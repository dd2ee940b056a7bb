import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { findFiles, type FilePatterns } from '../../support/find-files.ts';
import { discover } from '../../workbook/discover.ts';
import { filesUsedByDevCheck, filesUsedByGrading } from '../task-inputs.ts';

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

const GRADING_SOURCES = [
  'grader/{api,harness,isolate,results,runner,support,workbook}/**/*.ts',
  'grader/protocols/*.ts',
  'package-lock.json',
];
const CHECK_SOURCES =
  'grader/{authoring,cli/commands/dev,diagnosis,report/diagram,report/terminal,report/views}/**/*.ts';

/** Returns the sources that a task's verdicts depend on, apart from the submission. */
export function gradingInputs(root: string, task: string): Promise<string> {
  return readTaskInputs(root, task, GRADING_SOURCES, filesUsedByGrading);
}

/** Returns the sources that `grade dev check` and the diagnoses of a task depend on. */
export function checkInputs(root: string, task: string): Promise<string> {
  return readTaskInputs(root, task, [...GRADING_SOURCES, CHECK_SOURCES], filesUsedByDevCheck);
}

async function readTaskInputs(
  root: string,
  id: string,
  sources: readonly string[],
  filesOf: typeof filesUsedByDevCheck,
): Promise<string> {
  const task = (await discover(root)).tasks.find((one) => one.id === id);
  if (!task) throw new Error(`${id} can't be loaded. Run: npx grade dev check ${id}`);
  return `${await readInputs(root, { required: sources })}\n${concatenate(root, filesOf(root, task))}`;
}

/** Concatenates the paths and contents of the matching files, leaving out the grader's own tests. */
export async function readInputs(root: string, { ignore = [], ...patterns }: FilePatterns): Promise<string> {
  const files = await findFiles(root, {
    ...patterns,
    ignore: [...ignore, 'grader/**/*.test.ts', '**/testing/**', '**/node_modules/**'],
  });
  return concatenate(root, files);
}

function concatenate(root: string, files: readonly string[]): string {
  return files.map((file) => `${file}\n${readFileSync(join(root, file), 'utf8')}`).join('\n');
}
