import { rm } from 'node:fs/promises';
import type { Task } from '../../grading/results/model.ts';
import { SOURCE_BYTES_MAX } from '../../grading/workbook/source-limit.ts';
import { backUp, changeReason, listBackups, type Backup } from './backup.ts';
import { comparableText, countStubs, readContents } from './file-contents.ts';

/** How many of a task's latest graded texts are kept. */
export const RECENT_GRADINGS = 20;

/** The learner's file of one task. */
export interface WorkFile {
  readonly root: string;
  readonly task: Pick<Task, 'id' | 'submission'>;
  /** Whether a normalized text is the task's starter, in any release. */
  readonly isStarter: (text: string) => Promise<boolean>;
}

export interface KeptWork extends Backup {
  readonly bytes: Buffer;
}

/** Whether the bytes are anything but a starter or a blank file. */
export async function isWork({ isStarter }: WorkFile, bytes: Uint8Array): Promise<boolean> {
  const text = comparableText(bytes);
  return text.trim() !== '' && !(await isStarter(text));
}

/**
 * Makes these bytes the task's newest backup, unless they are no work, and removes the expired ones. Without `points`,
 * the text keeps those of its last grading. Throws if it can't be saved.
 */
export async function keepWork(file: WorkFile, bytes: Buffer, points?: number): Promise<void> {
  const { root, task } = file;
  if (bytes.length > SOURCE_BYTES_MAX || !(await isWork(file, bytes))) return;
  const backups = await readBackups(file);
  const [newest] = backups;
  const same = backups.find((one) => one.reason.kind === 'recent' && one.bytes.equals(bytes));
  const reason = { kind: 'recent', points: points ?? pointsOf(same) } as const;
  if (same && same === newest) {
    if (pointsOf(same) !== reason.points) await changeReason(same, reason);
    return;
  }
  // More stubs suggest a starter that was edited before any command saw it.
  if (newest && countStubs(comparableText(bytes)) > countStubs(comparableText(newest.bytes)))
    await markAsOverwritten(newest);
  await backUp(root, task.id, task.submission, bytes, reason);
  if (same) await rm(same.path, { force: true });
  for (const { path } of expiredBackups(await listBackups(root, task.id))) await rm(path, { force: true });
}

/** Of the graded texts, which come newest first, the recent ones stay, and the last one with each score. */
function expiredBackups(backups: readonly Backup[]): readonly Backup[] {
  const graded = backups.filter(({ reason }) => reason.kind === 'recent');
  const scores = graded.map(pointsOf);
  return graded.filter((_, i) => i >= RECENT_GRADINGS && scores.indexOf(scores[i] ?? null) < i);
}

function pointsOf(backup: Backup | undefined): number | null {
  return backup?.reason.kind === 'recent' ? backup.reason.points : null;
}

async function markAsOverwritten(backup: Backup): Promise<Backup> {
  return backup.reason.kind === 'recent' ? changeReason(backup, { kind: 'overwritten' }) : backup;
}

async function readBackups({ root, task }: WorkFile): Promise<readonly KeptWork[]> {
  const backups = await listBackups(root, task.id);
  return Promise.all(backups.map(async (backup) => ({ ...backup, bytes: await readContents(backup.path) })));
}

/** Returns the task's backups, newest first, without those that hold only a starter. */
export async function listKeptWork(file: WorkFile): Promise<readonly KeptWork[]> {
  const kept: KeptWork[] = [];
  for (const backup of await readBackups(file)) if (await isWork(file, backup.bytes)) kept.push(backup);
  return kept;
}

/**
 * Returns the latest work if the file is now a starter, blank or missing, and none of the learner's commands made it so.
 * From then on, that backup never expires.
 */
export async function findLostWork(file: WorkFile): Promise<KeptWork | null> {
  const { root, task } = file;
  if ((await listBackups(root, task.id)).length === 0) return null;
  if (await isWork(file, await readContents(task.submission))) return null;
  const [latest] = await listKeptWork(file);
  return latest && latest.reason.kind !== 'replaced' ? { ...latest, ...(await markAsOverwritten(latest)) } : null;
}

/** Records that the learner wants the starter. The lost work stays, like the backup of a reset. */
export async function dismissLostWork(file: WorkFile): Promise<void> {
  const lost = await findLostWork(file);
  if (lost) await changeReason(lost, { kind: 'replaced' });
}
