import type { Discovery } from '../../grading/results/model.ts';
import { commands, commandWords, isCommand, type CommandWord } from './command-table.ts';
import { slugOf } from '../../grading/workbook/task-names.ts';

/* The words that people guess before they have read the help. Unlike a command, an alias yields to a task's name. */

const GRADING_ALIASES = ['task', 'test', 'run', 'check'];
const PROGRESS_ALIASES = ['list', 'ls', 'tasks', 'status', 'progress'];

const COMMAND_ALIASES: ReadonlyMap<string, CommandWord> = new Map(
  commandWords.flatMap((word) => commands[word].aliases?.map((alias) => [alias, word] as const) ?? []),
);

export const aliases: readonly string[] = [
  'help',
  'version',
  ...GRADING_ALIASES,
  ...PROGRESS_ALIASES,
  ...COMMAND_ALIASES.keys(),
];

/** Rewrites a command line that begins with an alias. Aliases for grading are left to `resolveTasksToGrade`. */
export async function expandAliases(
  argv: readonly string[],
  loadTasks: () => Promise<Discovery>,
): Promise<readonly string[]> {
  const [first = '', ...rest] = argv;
  const isAlias = async (word: string): Promise<boolean> =>
    // Help must work in a damaged workbook too.
    !namesTask(word, await loadTasks().catch(() => ({ tasks: [], broken: [] })));
  if (first === '-v' || first === '-V') return ['--version'];
  // In other commands, `task` may begin a question or name a folder.
  if (isCommand(first) && commands[first].tasks === 'first' && rest[0] === 'task' && (await isAlias('task')))
    return [first, ...rest.slice(1)];
  if (!aliases.includes(first) || GRADING_ALIASES.includes(first) || !(await isAlias(first))) return argv;
  const command = COMMAND_ALIASES.get(first);
  if (command) return [command, ...rest];
  if (first === 'version') return ['--version'];
  if (first === 'help') return [...(isCommand(rest[0]) ? rest : []), '--help'];
  if (isCommand(rest[0])) return argv;
  // The progress overview has no JSON of its own.
  return rest.join(' ') === '--json' ? ['next', '--json'] : rest;
}

/** Whether the word only announces the tasks to grade, as in `grade test 3`. */
export function isGradingAlias(word: string, discovery: Discovery): boolean {
  return GRADING_ALIASES.includes(word) && !namesTask(word, discovery);
}

function namesTask(word: string, { tasks, broken }: Discovery): boolean {
  return [...tasks, ...broken].some(({ id }) => slugOf(id) === word);
}
