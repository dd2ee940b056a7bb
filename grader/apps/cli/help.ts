import type { Argv } from 'yargs';
import { wrapAfter, wrap } from '../../learning/report/terminal/layout/wrap.ts';
import type { CommandAdapter } from '../../teaching/handout/adapt-directions.ts';
import { loadCommandAdapter } from './actions/edition-examples.ts';
import type { CommandContext } from './command-context.ts';
import { commands, type CommandWord } from './command-table.ts';

const USAGE_WIDTH = 24;

/** Grading has no word of its own. It is listed after the first command. */
export const GRADING = {
  word: '<task>',
  group: 'Start here',
  summary: 'Grade a task; without one, show your progress',
};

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

type Example = readonly [command: string, description?: string | undefined];

/** The arguments that another program passes to the grader, as in `./maelstrom test … -- node task-10`. */
const FORWARDED_ARGUMENTS = /(?<= -- )(\w+) task-\d+$/gm;

/** The end of a command's help: its examples and its epilogue. */
export interface HelpFooter {
  readonly lines: (width: number) => readonly string[];
}

/**
 * Intercepts the examples and epilogues that commands register from now on. yargs would wrap the commands in them, and
 * can't adapt them to the tasks of an edition.
 */
export async function collectHelpFooter(context: CommandContext, parser: Argv): Promise<HelpFooter> {
  // Help must work in a damaged workbook too.
  const adapt = await loadCommandAdapter(context).catch((): CommandAdapter => (command) => command);
  const examples: Example[] = [];
  const epilogues: string[] = [];
  parser.example = (given: string | readonly Example[], text?: string): Argv => {
    examples.push(...(typeof given === 'string' ? [[given, text] as const] : given));
    return parser;
  };
  parser.epilogue = (text: string): Argv => {
    epilogues.push(text);
    return parser;
  };
  return {
    lines: (width) => [
      ...exampleLines(examples, adapt, width),
      ...epilogues.flatMap((text) => ['', ...epilogueLines(text, adapt, width)]),
    ],
  };
}

function exampleLines(examples: readonly Example[], adapt: CommandAdapter, width: number): readonly string[] {
  const lines = examples.flatMap(([command, description = '']) => {
    const adapted = adapt(command);
    return adapted === null
      ? []
      : [`  ${adapted.replace('$0', 'npx grade')}`, ...wrapAfter('      ', description, width)];
  });
  return lines.length === 0 ? [] : ['', 'Examples:', ...lines];
}

/** An indented line is meant to be copied, so it is not wrapped. */
function epilogueLines(text: string, adapt: CommandAdapter, width: number): readonly string[] {
  const adaptArguments = (args: string, name: string): string =>
    adapt(`$0 ${args}`)?.replace('$0 ', '') ?? `${name} <task>`;
  return text
    .replace(FORWARDED_ARGUMENTS, adaptArguments)
    .split('\n')
    .flatMap((line) => (line.startsWith(' ') ? [line] : wrap(line, width)));
}
