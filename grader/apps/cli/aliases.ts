import type { Discovery } from '../../grading/results/model.ts';
import type { CommandContext, Commands } from './command-context.ts';
import { slugOf } from '../../grading/workbook/task-names.ts';

/* The words that people guess before they have read the help. Unlike a command, an alias yields to a task's name. */

const GRADING_ALIASES = ['task', 'test', 'run', 'check'];
const PROGRESS_ALIASES = ['list', 'ls', 'tasks', 'status', 'progress'];

export function aliasesOf(commands: Commands): readonly string[] {
  const ofCommands = Object.values(commands).flatMap(({ aliases = [] }) => aliases);
  return ['help', 'version', ...GRADING_ALIASES, ...PROGRESS_ALIASES, ...ofCommands];
}

/** Rewrites a command line that begins with an alias. Aliases for grading are left to `resolveTasksToGrade`. */
export async function expandAliases(
  argv: readonly string[],
  { commands, loadTasks }: Pick<CommandContext, 'commands' | 'loadTasks'>,
): Promise<readonly string[]> {
  const [first = '', ...rest] = argv;
  const isCommand = (word = ''): boolean => Object.hasOwn(commands, word);
  const isAlias = async (word: string): Promise<boolean> =>
    // Help must work in a damaged workbook too.
    !namesTask(word, await loadTasks().catch(() => ({ tasks: [], broken: [] })));
  if (first === '-v' || first === '-V') return ['--version'];
  // In other commands, `task` may begin a question or name a folder.
  if (commands[first]?.tasks === 'first' && rest[0] === 'task' && (await isAlias('task')))
    return [first, ...rest.slice(1)];
  if (!aliasesOf(commands).includes(first) || GRADING_ALIASES.includes(first) || !(await isAlias(first))) return argv;
  const command = Object.keys(commands).find((word) => commands[word]?.aliases?.includes(first));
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
