import type { Task } from '../../../grading/results/model.ts';
import { maxPointsOf } from '../../../grading/results/points.ts';
import { fingerprintSuites } from './fingerprint.ts';
import { readSettings } from './settings.ts';
import { listStoredIds, readAllStored, readStored, type StoredSubmission } from './stored.ts';

/* Finds the stored results that a run can reuse. */

/** Returns the suite fingerprints, by task id, that a stored result must have to count. */
export type FingerprintsFor = (stored: StoredSubmission | undefined) => Promise<ReadonlyMap<string, string>>;

/** Accepts the results of this workbook, on whichever version of Node.js graded them. */
export function createFingerprintsFor(root: string, tasks: readonly Task[]): FingerprintsFor {
  const byNode = new Map<number | undefined, ReadonlyMap<string, string>>();
  return async (stored) => {
    const node = stored?.gradedBy.node;
    const fingerprints = byNode.get(node) ?? (await fingerprintSuites(root, tasks, node));
    byNode.set(node, fingerprints);
    return fingerprints;
  };
}

/** Also accepts the results of another workbook, if their tasks are still worth the same points. */
export function withStoredFingerprints(fingerprintsFor: FingerprintsFor, tasks: readonly Task[]): FingerprintsFor {
  return async (stored) => {
    const fingerprints = new Map(await fingerprintsFor(stored));
    for (const { result, suites } of stored?.tasks ?? [])
      if (result.maxPoints === maxPointsOf(tasks.filter(({ id }) => id === result.task)))
        fingerprints.set(result.task, suites);
    return fingerprints;
  };
}

/**
 * Returns a function that reads a submission's results in these folders. One without a result may have been renamed,
 * so it gets those of the submissions that are no longer among `ids`.
 */
export async function createEarlierReader(
  folders: readonly string[],
  ids: readonly string[],
): Promise<(id: string) => Promise<readonly StoredSubmission[]>> {
  const removed = new Map<string, readonly StoredSubmission[]>();
  for (const folder of folders) {
    const removedIds = (await listStoredIds(folder)).filter((id) => !ids.includes(id));
    removed.set(folder, await readAllStored(folder, removedIds));
  }
  return async (id) =>
    (await Promise.all([...removed].map(async ([folder, others]) => (await readStored(folder, id)) ?? others))).flat();
}

/**
 * Returns those of the tasks whose current tests have graded nobody in these folders. The others need no check, because
 * a result is stored only after the reference has passed the same tests with the same seeds.
 */
export async function findUncheckedTasks(
  folders: readonly string[],
  tasks: readonly string[],
  suiteFingerprints: ReadonlyMap<string, string>,
): Promise<ReadonlySet<string>> {
  const unchecked = new Set(tasks);
  for (const folder of new Set(folders))
    for (const id of (await readSettings(folder))?.submissions ?? []) {
      if (unchecked.size === 0) return unchecked;
      for (const { result, suites } of (await readStored(folder, id))?.tasks ?? [])
        if (suites === suiteFingerprints.get(result.task)) unchecked.delete(result.task);
    }
  return unchecked;
}
