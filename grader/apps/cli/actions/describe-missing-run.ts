import { dirname } from 'node:path';
import type { MissingRun } from '../../../learning/progress/last-run.ts';
import { escapeText } from '../../../base/text/escape.ts';
import { shortId } from '../../../grading/workbook/task-names.ts';
import type { CommandContext } from '../command-context.ts';
import { shownPath } from '../terminal/shown-path.ts';

/** Says why a task has no saved result, and what to do about it. `command` would save a new one. */
export function describeMissingRun(
  context: CommandContext,
  task: string,
  { reason, file, code }: MissingRun,
  command = `npx grade ${shortId(task)}`,
): string {
  const name = shortId(task);
  const shown = (path: string): string => escapeText(shownPath(context, path));
  switch (reason) {
    case 'not-graded':
      return `${name} has not been graded yet. Grade it first: ${command}`;
    case 'not-saved':
      return `The result of the last grading of ${name} is not saved in ${shown(file)}. Grade it again: ${command}`;
    case 'unwritable':
      return `No result of ${name} can be saved, because ${shown(dirname(file))} can't be written (${code}). Make it writable, or copy the workbook to a folder of your own. Then grade again: ${command}`;
    case 'unreadable':
      return `The last result of ${name} can't be read from ${shown(file)} (${code}). Make it readable, or delete it and grade again: ${command}`;
    case 'damaged':
      return `The last result of ${name} can't be read, because ${shown(file)} is damaged. Grade again to replace it: ${command}`;
    case 'later-format':
      return `The last result of ${name} can't be read, because a later version of the workbook saved it. Grade again to replace it: ${command}`;
  }
}
