import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import * as v from 'valibot';
import { loadResult } from '../../../learning/progress/stored-result/load-result.ts';
import type { TaskResult } from '../../../grading/results/model.ts';
import { jsonWithRelativePaths } from '../../../base/system/relative-paths.ts';
import type { SubmissionTiming } from '../uploads/attempt.ts';
import type { Entrant } from '../uploads/download.ts';
import type { GraderVersion } from './grader-version.ts';
import { putFile } from './put-file.ts';
import { UNKNOWN_PRINT, type ClassSettings } from './settings.ts';
import { selectShard } from '../../../base/shard.ts';
import { tryParseJson } from '../../../base/try-parse-json.ts';

const VERSION = 2;

/** For a result that doesn't record its grader. No release has run on a Node.js before 20. */
const UNKNOWN_GRADER: GraderVersion = { workbook: null, node: 20 };

const resultFile = v.object({
  version: v.picklist([1, VERSION]),
  id: v.string(),
  problem: v.nullable(v.string()),
  ignored: v.array(v.string()),
  tasks: v.array(v.object({ suites: v.string(), print: v.string() })),
});

/**
 * The graded submission of one student or team (`Entrant`), as stored in `results/<id>.json`. The file is replaced
 * atomically and doesn't depend on when or where the submission was graded.
 */
export interface StoredSubmission extends Omit<Entrant, 'senders' | 'attempts' | 'lateWork'> {
  /** Fingerprint of the names, attempts, due time and assigned tasks at the time of grading. */
  readonly entrantPrint: string;
  readonly gradedBy: GraderVersion;
  /** The course system has marked one of its attempts as late, and it is unknown by how much. */
  readonly isMarkedLate?: boolean;
  /** The submission is late and has several files, but the roster has only the time of the last change. */
  readonly hasSharedTime?: true;
  /** The grading did not check that each file has a time of its own. */
  readonly isTimeUnchecked?: true;
  /** By task id, a hash of the files with that task's file name, assigned or not. Absent if unknown. */
  readonly taskFiles?: Readonly<Record<string, string>>;
  /** The names of the attempts that the graded files come from. */
  readonly uploads?: readonly string[];
  /** The name under which the course system accepts feedback in a bulk upload. */
  readonly feedbackFile?: string;
  /** Why nothing can be graded, or null. */
  readonly problem: string | null;
  /** Files that belong neither to a graded task nor to the workbook. */
  readonly ignored: readonly string[];
  /** What the instructor should check. */
  readonly warnings?: readonly string[];
  /** Every graded version of the tasks that have several. */
  readonly compared?: readonly ComparedVersion[];
  /** Ids of the assigned tasks whose only code was left out for being late. */
  readonly lateTasks?: readonly string[];
  /** Includes the times of earlier runs. Read it with `timedCodeOf`, which completes it from the download. */
  readonly timedCode?: readonly TimedCode[];
  readonly tasks: readonly StoredTask[];
}

/** The code of one task at one submission time. The hashes are of the text, whatever its line endings. */
export interface TimedCode {
  readonly task: string;
  /** An ISO time, or `PUNCTUAL`. */
  readonly submitted: string;
  /** The files that this time had when it was first graded. If their texts are unknown, the `codeHash`. */
  readonly firstHashes: readonly string[];
  /** The file that counts now, if it has this time. */
  readonly countedHash?: string;
  /** Those of the first files that are no starters, and certainly have this time. Absent if unknown. */
  readonly files?: readonly KnownFile[];
  /** The instructor has replaced this time in the roster. */
  readonly isCorrected?: true;
}

/** Recognizes a file that is handed in again. */
export interface KnownFile {
  readonly textHash?: string;
  /** Ignores comments and layout, but depends on the parser's version. */
  readonly versionHash?: string;
  /** Only for a file whose text is unknown. */
  readonly codeHash?: string;
}

export interface ComparedVersion extends Pick<StoredTask, 'print'> {
  readonly task: string;
  readonly path: string;
  /** Before the late penalty. */
  readonly points: number;
}

export interface StoredTask {
  /** Fingerprint of the task's tests and the grader. */
  readonly suites: string;
  /** Fingerprint of the code, the tests and the seeds together. */
  readonly print: string;
  /** Hash of the code without comments, layout and imports; absent if the file could not be read. */
  readonly codeHash?: string | undefined;
  /** Recognizes a minified reference, whichever names the minifier chose. */
  readonly shapeHash?: string | undefined;
  /** Whether the file is still the unimplemented stub. */
  readonly isStarter?: boolean | undefined;
  /** The submission time, lateness and penalty, if known. */
  readonly timing?: SubmissionTiming;
  /** The graded code, if no mistake names its failure. The class page offers it to `grade dev mistake`. */
  readonly source?: string;
  readonly result: TaskResult;
}

/** Returns null if the file is missing or invalid, so that the submission is graded again. */
export async function readStored(out: string, id: string): Promise<StoredSubmission | null> {
  const stored = loadSubmission(await readFile(fileOf(out, id), 'utf8').catch(() => ''));
  return stored?.id === id ? stored : null;
}

/** Migrates and validates a result file. Version 1 has no hold for a file without a time of its own. */
function loadSubmission(text: string): StoredSubmission | null {
  const file = tryParseJson(text);
  if (!v.is(resultFile, file)) return null;
  const { version, ...stored } = file as typeof file &
    Omit<StoredSubmission, 'gradedBy' | 'entrantPrint'> &
    Partial<StoredSubmission>;
  const tasks = stored.tasks.flatMap((task: StoredTask) => {
    const result = loadResult(task.result);
    return result ? { ...task, result } : [];
  });
  if (tasks.length < stored.tasks.length) return null;
  return {
    ...stored,
    tasks,
    gradedBy: stored.gradedBy ?? UNKNOWN_GRADER,
    entrantPrint: stored.entrantPrint ?? UNKNOWN_PRINT,
    ...(version === 1 && { isTimeUnchecked: true }),
  };
}

/** Lists the ids that have a result file, including those that have left the class. */
export async function listStoredIds(out: string): Promise<readonly string[]> {
  const names = await readdir(join(out, 'results')).catch(() => []);
  return names.flatMap((name) => (name.endsWith('.json') ? name.slice(0, -'.json'.length) : [])).sort();
}

/** Leaves out the submissions that have no result. */
export async function readAllStored(out: string, ids: readonly string[]): Promise<readonly StoredSubmission[]> {
  const all: (StoredSubmission | null)[] = [];
  for (const id of ids) all.push(await readStored(out, id));
  return all.filter((stored) => stored !== null);
}

/** Reads this shard's results, skipping any whose attempts, names or deadline have since changed. */
export function readCurrent(out: string, settings: ClassSettings): Promise<readonly StoredSubmission[]> {
  return readShard(out, settings, ({ entrantPrint }, i) => entrantPrint === settings.entrantPrints[i]);
}

/** Reads this shard's results. `isWanted` gets each one's index in `submissions`. */
export async function readShard(
  out: string,
  { shard, submissions }: ClassSettings,
  isWanted: (stored: StoredSubmission, index: number) => boolean = () => true,
): Promise<readonly StoredSubmission[]> {
  const current: StoredSubmission[] = [];
  // Identical files share their tests' results in memory.
  const testsByFingerprint = new Map<string, TaskResult['tests']>();
  const share = (task: StoredTask): StoredTask => {
    const tests = testsByFingerprint.getOrInsertComputed(task.print, () => task.result.tests);
    return { ...task, result: { ...task.result, tests } };
  };
  // One at a time: a large class has more files than a process may open.
  for (const [i, id] of selectShard(shard, [...submissions.entries()])) {
    const stored = await readStored(out, id);
    if (stored && isWanted(stored, i)) current.push({ ...stored, tasks: stored.tasks.map(share) });
  }
  return current;
}

/** Returns the ids of the tasks whose code differs between two results of a submission. */
export function findChangedTasks(before: StoredSubmission, after: StoredSubmission): readonly string[] {
  const removed = before.tasks.filter(({ result }) => !after.tasks.some((task) => task.result.task === result.task));
  return after.tasks
    .filter(({ result, codeHash, suites, print }) => {
      const earlier = before.tasks.find((task) => task.result.task === result.task);
      // Without a code hash, only the fingerprints of the same tests can be compared.
      return (
        !earlier ||
        (earlier.codeHash ? earlier.codeHash !== codeHash : earlier.suites === suites && earlier.print !== print)
      );
    })
    .concat(removed)
    .map(({ result }) => result.task);
}

/** Whether two results are of the same student or team, even if the submission has been renamed. */
export function hasSameAuthors(a: Pick<Entrant, 'id' | 'name'>, b: Pick<Entrant, 'id' | 'name'>): boolean {
  return a.id === b.id || (a.name !== undefined && a.name === b.name);
}

/** Whether all of the submission's results come from the suites with these fingerprints. */
export function isTestedBy(suiteFingerprints: ReadonlyMap<string, string>, { tasks }: StoredSubmission): boolean {
  return tasks.every((task) => task.suites === suiteFingerprints.get(task.result.task));
}

/** Stores a result, making its paths relative to the workbook folder `root`. */
export async function writeStored(root: string, out: string, stored: StoredSubmission): Promise<void> {
  await putFile(fileOf(out, stored.id), jsonWithRelativePaths(root, { version: VERSION, ...stored }));
}

/** Removes a submission's result. If `timedCode` is given, it stays, in a file that `readCurrent` skips. */
export async function removeStored(
  out: string,
  { id, name, timedCode }: Pick<StoredSubmission, 'id' | 'name' | 'timedCode'>,
): Promise<void> {
  const remainder = { version: VERSION, id, name, problem: 'Not graded yet.', ignored: [], timedCode, tasks: [] };
  await putFile(fileOf(out, id), timedCode ? `${JSON.stringify(remainder)}\n` : null);
}

function fileOf(out: string, id: string): string {
  return join(out, 'results', `${id}.json`);
}
