import { existsSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';

/** Whether a package manager installed this copy. It is no place for a learner's work, which an update would delete. */
export function isInstalledPackage(root) {
  return basename(dirname(root)) === 'node_modules';
}

/**
 * Whether `root`, the parent of the grader's folder, holds a mere copy of that folder. npm links `file:grader` into
 * node_modules, but Yarn and Bun copy it. A copy has no tasks, and misses later changes.
 */
export function isCopiedGrader(root) {
  return basename(root) === 'node_modules';
}

/** Returns the workbook that contains `folder`, or null. */
export function findEnclosingWorkbook(folder) {
  const hasWorkbookFiles =
    existsSync(join(folder, 'grader/bin/grade.js')) &&
    ['tasks', 'solutions'].some((name) => existsSync(join(folder, name)));
  if (hasWorkbookFiles && !isInstalledPackage(folder)) return folder;
  return dirname(folder) === folder ? null : findEnclosingWorkbook(dirname(folder));
}

/** Whether the command ignores the workbook that it is run in: it creates a new one, or builds a named one's site. */
export function ignoresEnclosingWorkbook(argv) {
  return argv[0] === 'init' || (argv[0] === 'site' && argv.some((word) => /^--from(=|$)/.test(word)));
}

/** Whether the command is `class` or `handout`, and `workbook` is an edition for learners, which has neither. */
export function editionLacksCommand(argv, workbook) {
  return ['class', 'handout'].includes(argv[0]) && existsSync(join(workbook, 'solutions/sealed'));
}

/** npm leaves lock files out of packages, so a workbook that was created from one has none at first. */
export function installCommand(root) {
  return existsSync(join(root, 'package-lock.json')) ? 'npm ci' : 'npm install';
}
