import { join } from 'node:path';
import { openStoreWithLoader, toSaveFailure } from './task-store.ts';
import { loadHintRecords, withNextLevel, type HintRecord } from './hint-level.ts';
import type { ByTask } from './task-records.ts';

export interface HintAdvance {
  readonly step: number;
  /** A warning if the level could not be saved; otherwise null. */
  readonly saveWarning: string | null;
}

export function readHintRecords(root: string): Promise<ByTask<HintRecord>> {
  return openStoreWithLoader(hintsFile(root), loadHintRecords).read();
}

function hintsFile(root: string): string {
  return join(root, '.grade', 'hints.json');
}

/** Advances and saves a task's hint level. */
export async function advanceHintLevel(root: string, task: string, mistake: string): Promise<HintAdvance> {
  const file = hintsFile(root);
  const store = openStoreWithLoader(file, loadHintRecords);
  let step = 1;
  try {
    await store.update((records) => {
      const record = withNextLevel(records[task], mistake);
      step = record.step;
      return { ...records, [task]: record };
    });
    return { step, saveWarning: null };
  } catch (error) {
    step = withNextLevel((await store.read())[task], mistake).step;
    return {
      step,
      saveWarning: toSaveFailure('The next call repeats this hint (--all shows them all)', file, error).sentence,
    };
  }
}
