import { posix } from 'node:path';
import { taskIdOf } from '../../workbook/task-folders.ts';
import type { TestInventory } from './test-inventory.ts';

/** A rotation has one task and one slow file in this many. It is coprime to `STRIDE`, so a file meets every sample. */
export const SHARES = 13;
/** How many changed tasks and files a rotation takes before its share. These limits bound its time. */
const CHANGED_TASKS_MAX = 2;
const CHANGED_FILES_MAX = 4;
/** The sandbox, the code that builds and drives it, and its packages. */
const SANDBOX_SOURCES = /^grader\/(isolate|runner|bin)\/|^package-lock\.json$/;

export interface TestSelection {
  readonly tasks: readonly string[];
  readonly files: readonly string[];
  readonly hasAllHostileCases: boolean;
}

/** Selects one run's part of the second tier. `changed` lists paths, starting with the latest change. */
export function selectRotation(inventory: TestInventory, rotation: number, changed: readonly string[]): TestSelection {
  const { tasks, secondTier, guards, perTask } = inventory;
  const select = (all: readonly string[], recent: readonly string[], recentMax: number): readonly string[] => {
    const share = all.filter((_, i) => i % SHARES === rotation % SHARES);
    return [...recent.filter((one) => all.includes(one) && !share.includes(one)).slice(0, recentMax), ...share];
  };
  const hasAllHostileCases = changed.some((path) => SANDBOX_SOURCES.test(path));
  const rotating = secondTier.filter((file) => !guards.includes(file) && !perTask.includes(file));
  const chosen = select(rotating, testsBeside(inventory, changed), CHANGED_FILES_MAX);
  const isSandboxTest = (file: string): boolean => hasAllHostileCases && file.startsWith('grader/isolate/');
  return {
    tasks: select(tasks, editedTasks(inventory, changed), CHANGED_TASKS_MAX),
    files: secondTier.filter((file) => !rotating.includes(file) || chosen.includes(file) || isSandboxTest(file)),
    hasAllHostileCases,
  };
}

/** Selects the tests beside the changed files, and those of the edited tasks. */
export function selectChanged(inventory: TestInventory, changed: readonly string[]): TestSelection {
  const tasks = editedTasks(inventory, changed);
  const lessonTests = [...inventory.firstTier, ...inventory.secondTier].filter((file) =>
    file.startsWith('grader/quality/lessons/'),
  );
  const taskTests = tasks.length > 0 ? [...inventory.perTask, ...lessonTests] : [];
  return {
    // If no task changed, select one anyway, so that a changed per-task test has a task to run on.
    tasks: tasks.length > 0 ? tasks : inventory.tasks.filter((id) => id.startsWith('task-03-')),
    files: [...new Set([...testsBeside(inventory, changed), ...taskTests])],
    hasAllHostileCases: changed.some((path) => SANDBOX_SOURCES.test(path)),
  };
}

function editedTasks({ tasks }: TestInventory, changed: readonly string[]): readonly string[] {
  return [...new Set(changed.flatMap((path) => tasks.filter((id) => id === taskIdOf(path))))];
}

/** Returns the tests that are named after a changed file, or else all those in its folder. */
function testsBeside({ firstTier, secondTier }: TestInventory, changed: readonly string[]): readonly string[] {
  const stemOf = (path: string): string => path.replace(/\.[^/]*$/, '');
  const tests = changed.flatMap((path) => {
    const neighbours = [...firstTier, ...secondTier].filter((file) => posix.dirname(file) === posix.dirname(path));
    const namesakes = neighbours.filter((file) => stemOf(file) === stemOf(path));
    return namesakes.length > 0 ? namesakes : neighbours;
  });
  return [...new Set(tests)];
}
