import { loadStarter } from '../../../teaching/authoring/starter-of.ts';
import { countStubs } from '../../../learning/progress/file-contents.ts';
import type { WorkFile } from '../../../learning/progress/kept-work.ts';
import type { Task } from '../../../grading/results/model.ts';
import { isReleasedStarter } from '../../../grading/workbook/released-starters.ts';

const EXPORTED_FUNCTION = /^export (?:async )?function/gm;

export function workFileOf(root: string, task: Task): WorkFile {
  let starter: Promise<string | null> | undefined;
  return {
    root,
    task,
    isStarter: async (text) =>
      isReleasedStarter(text) ||
      (hasOnlyStubs(text) && text === (await (starter ??= loadStarter(root, task).catch(() => null)))),
  };
}

/** Rules out most files, because generating a starter takes half a second. */
function hasOnlyStubs(text: string): boolean {
  return countStubs(text) >= (text.match(EXPORTED_FUNCTION)?.length ?? 1);
}
