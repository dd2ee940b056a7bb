import type { Task, TaskManifest } from '../grading/results/model.ts';

/** A task with no files on disk, for code that reads only the manifest. */
export function fakeTask(id: string, manifest: Partial<TaskManifest> = {}): Task {
  const defaults = {
    title: 'A fixture',
    subtrack: 'Fixtures',
    difficulty: 'advanced',
    concepts: [],
    needs: [],
    file: 'part.ts',
    part: 'part',
    exports: [],
  } as const;
  const tests = [{ name: 'a', suite: 'unit', points: 20, source: 'Raft §5' }];
  return {
    id,
    folder: `/book/tasks/${id}`,
    submission: `/book/tasks/${id}/part.ts`,
    manifest: { ...defaults, tests, ...manifest },
  };
}
