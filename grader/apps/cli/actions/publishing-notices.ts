import { escapeText } from '../../../base/text/escape.ts';
import { formatList, plural } from '../../../base/text/grammar.ts';
import type { Task } from '../../../grading/results/model.ts';
import { shortId } from '../../../grading/workbook/task-names.ts';
import { omittedPrerequisites } from '../../../learning/progress/task-status.ts';
import { wrap } from '../../../learning/report/terminal/layout/wrap.ts';
import { describeLeftover, findLeftovers } from '../../../teaching/authoring/leftover-examples.ts';
import type { CommandContext } from '../command-context.ts';

/** Warns of the example text from `grade dev new` in tasks that are being published. */
export async function warnOfLeftovers({ root, terminal }: CommandContext, tasks: readonly Task[]): Promise<void> {
  for (const leftover of await findLeftovers(root, tasks))
    terminal.note(wrap(`Warning: ${describeLeftover(leftover)}`, terminal.width).join('\n'));
}

/** Says which of the published tasks build on others that are left out. */
export function reportOmittedPrerequisites({ terminal }: CommandContext, tasks: readonly Task[]): void {
  const lines = tasks.flatMap((task) => {
    const omitted = omittedPrerequisites(task, tasks).map(shortId);
    return omitted.length === 0 ? [] : escapeText(`  ${shortId(task.id)} builds on ${formatList(omitted)}`);
  });
  if (lines.length === 0) return;
  const advice =
    'Learners can go on: each such lesson says what is missing, and the reference code stands in. Teach those ideas yourself, or add the tasks to --tasks.';
  terminal.print(['This edition leaves out prerequisites:', ...lines, ...wrap(advice, terminal.width)]);
}

const FILES_MAX = 10;

/** Explains why a hand-out or site was not built again. `name` is its folder, as the user wrote it. */
export function describeLostWork(
  name: string,
  { edited, added = [] }: { readonly edited: readonly string[]; readonly added?: readonly string[] },
): string {
  const lines = [...edited.map((path) => `${path} was edited`), ...added.map((path) => `${path} was added`)];
  return [
    `Nothing was written, because building ${name} again would lose work:`,
    ...lines.slice(0, FILES_MAX).map((line) => `  ${escapeText(line)}`),
    ...(lines.length > FILES_MAX ? [`  and ${plural(lines.length - FILES_MAX, 'other file')}`] : []),
    `Move or delete ${lines.length === 1 ? 'that file' : 'those files'} and run the command again, or choose a new folder.`,
    ...(edited.length > 0 ? ['To change a page for every build, edit it in this workbook.'] : []),
  ].join('\n');
}
