import { join } from 'node:path';
import type { TaskResult } from '../../grading/results/model.ts';
import { openTaskStore, updateOrWarn } from './task-store.ts';
import {
  isLessonPractice,
  withDiagnosedMistakes,
  withQuizOutcome,
  type PracticeRecords,
  type QuizOutcome,
} from './weak-spots.ts';

/** Returns no records if the file is missing or damaged. */
export function readPractice(root: string): Promise<PracticeRecords> {
  return openTaskStore(practiceFile(root), isLessonPractice).read();
}

/** Returns a warning if the file was damaged or unwritable; otherwise null. */
export function saveQuizOutcome(root: string, outcome: QuizOutcome, now: Date): Promise<string | null> {
  return updatePractice(root, (records) => withQuizOutcome(records, outcome, now));
}

/** Writes only if the mistakes change. Returns a warning or null. */
export async function saveDiagnosedMistakes(
  root: string,
  results: readonly TaskResult[],
  now: Date,
): Promise<string | null> {
  const known = await readPractice(root);
  if (withDiagnosedMistakes(known, results, now) === known) return null;
  return updatePractice(root, (records) => withDiagnosedMistakes(records, results, now));
}

function updatePractice(root: string, change: (records: PracticeRecords) => PracticeRecords): Promise<string | null> {
  return updateOrWarn(practiceFile(root), isLessonPractice, change, 'practice history');
}

function practiceFile(root: string): string {
  return join(root, '.grade', 'practice.json');
}
