import { wrapAfter } from '../../../learning/report/terminal/wrap.ts';
import { commands, type CommandWord } from '../command-table.ts';

const USAGE_WIDTH = 24;

/** Grading has no word of its own. It is listed after the first command. */
const GRADING = { word: '<task>', group: 'Start here', summary: 'Grade a task; without one, show your progress' };

/** The beginning of the main help. It lists the commands in groups, which yargs can't do. */
export function helpHeaderLines(available: readonly CommandWord[], width: number): readonly string[] {
  const rows: readonly (typeof GRADING)[] = available.map((word) => ({ word, ...commands[word] }));
  const sections = [...Map.groupBy(rows.toSpliced(1, 0, GRADING), ({ group }) => group)].flatMap(([group, members]) => [
    `${group}:`,
    ...members.flatMap(({ word, summary }) => wrapAfter(`  npx grade ${word}`.padEnd(USAGE_WIDTH), summary, width)),
    '',
  ]);
  return [...sections, 'Each command has its own --help.', '', 'npx grade [tasks..]', ''];
}
