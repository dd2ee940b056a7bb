import { practiceRecord, type PracticeRecord } from '../../../../learning/report/views/practice-record.ts';
import type { Workspace } from '../storage/workspace-types.ts';
import { historyOf, loadQuestions } from './load-questions.ts';

/** Returns null if nothing has been practised. Rejects if the questions can't be loaded. */
export async function loadRecord(workspace: Workspace): Promise<PracticeRecord | null> {
  return practiceRecord(await loadQuestions(), historyOf(workspace), new Date());
}
