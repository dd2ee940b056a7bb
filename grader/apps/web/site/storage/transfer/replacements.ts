import { isUneditedStarter, type BookTask, type Sources } from '../../book.ts';
import type { TaskFile } from '../work.ts';

/** An imported file, and the learner's text that it would replace. */
export interface Replacement extends TaskFile {
  readonly current: string;
}

/** Returns the files that would replace work. A starter or a blank file is not work. */
export function findReplacements(
  files: readonly TaskFile[],
  tasks: readonly BookTask[],
  sources: Sources,
): readonly Replacement[] {
  return files.flatMap((file) => {
    const current = sources[file.task] ?? '';
    const isWork = current.trim() !== '' && !isUneditedStarter(tasks, file.task, current);
    return isWork && current !== file.text ? { ...file, current } : [];
  });
}
