import type { Progress, TaskProgress } from '../../grading/results/model.ts';
import { getOwn, type ByTask } from './task-records.ts';

/** What the last grading says about one text. */
export type Grade = Pick<TaskProgress, 'last' | 'sourceHash' | 'step'>;

/** A task's file after an import. */
export interface CurrentFile {
  readonly sourceHash: string;
  /** Undefined if the import had the same file, or none. */
  readonly origin: 'own' | 'imported' | undefined;
  /** A grade of this text that is known from elsewhere, such as a version. */
  readonly grade?: Grade | undefined;
}

/** Keeps the higher best score of each task, and the grade that belongs to its current file. */
export function mergedProgress(own: Progress, imported: Progress, files: ByTask<CurrentFile>): Progress {
  const merged = { ...imported, ...own };
  for (const [task, { here }] of Object.entries(merged)) {
    const [ownEntry, importedEntry] = [getOwn(own, task), getOwn(imported, task)];
    const { last, sourceHash, step } = chooseGrade(ownEntry, importedEntry, getOwn(files, task)) ?? { last: 0 };
    merged[task] = {
      best: Math.max(ownEntry?.best ?? 0, importedEntry?.best ?? 0, last),
      last,
      ...(sourceHash !== undefined && { sourceHash }),
      ...(step && { step }),
      ...(here && { here }),
    };
  }
  return merged;
}

/** A file that was edited after its grading keeps the grade from where it was edited, and shows as changed. */
function chooseGrade(own: Grade | undefined, imported: Grade | undefined, file?: CurrentFile): Grade | undefined {
  const exact = file && [own, imported, file.grade].find((grade) => grade?.sourceHash === file.sourceHash);
  return exact ?? (file?.origin ? { own, imported }[file.origin] : (own ?? imported));
}

/** False for an entry that only marks the current task, or keeps the best score of replaced code. */
export function hasGrade(entry: TaskProgress | undefined): entry is TaskProgress {
  return entry !== undefined && (entry.last > 0 || entry.sourceHash !== undefined);
}
