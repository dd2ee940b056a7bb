import { basename, join } from 'node:path';
import { playableTasks } from '../../../protocols/index.ts';
import { formats } from '../../../learning/report/formats/formats.ts';
import { exitCodes } from '../../../grading/results/exit-code.ts';
import { hasArchive } from '../../../grading/workbook/archive.ts';
import { OFFERED_WORDS } from '../../../learning/study/quiz/quiz-topics.ts';
import { UsageError } from '../../../base/usage-error.ts';
import { taskNumber } from '../../../grading/workbook/task-names.ts';
import { availableCommands, COMPLETE_FLAG, type AddCommand, type CommandContext } from '../command-context.ts';
import { shellQuote } from '../../../base/text/shell-arguments.ts';

const shells = ['bash', 'zsh', 'fish'] as const;
const argumentWords: Readonly<Record<string, readonly string[]>> = { completion: shells, quiz: OFFERED_WORDS };
type Shell = (typeof shells)[number];

export const addCommand: AddCommand = (yargs, context, finish) =>
  yargs.command(
    'completion [shell]',
    'Print a shell script that defines `grade` and enables tab completion',
    (command) =>
      command.positional('shell', { type: 'string', describe: 'bash, zsh or fish (default: $SHELL)' }).example([
        ['source <($0 completion)', 'Enable it in the current bash or zsh session'],
        ['$0 completion >> ~/.bashrc', 'Enable it permanently (~/.zshrc for zsh)'],
        ['$0 completion fish | source', 'Enable it in fish'],
      ]),
    (args) => {
      const shell = args.shell ?? shellOf(process.env);
      if (!isShell(shell))
        throw new UsageError(`Completion is not available for \`${shell}\`. Supported shells: ${shells.join(', ')}.`);
      context.terminal.printRaw(
        scripts[shell](shellQuote(process.execPath), shellQuote(join(context.root, 'grader', 'bin', 'grade.js'))),
      );
      finish(exitCodes.passed);
    },
  );

/**
 * Returns the completions for the line's last word: commands, options (parsed from the help text), option values or
 * tasks.
 */
export async function completionsOf(
  context: CommandContext,
  helpOf: (command: readonly string[]) => Promise<string>,
  [, ...line]: readonly string[],
): Promise<readonly string[]> {
  const { root, commands } = context;
  const current = line.at(-1) ?? '';
  if (line.at(-2) === '--format') return formats.map(({ name }) => name).filter((name) => name.startsWith(current));
  if (line.at(-2) === '--puzzle') {
    const { loadPuzzles } = await import('../../../teaching/authoring/puzzles.ts');
    return (await loadPuzzles(root, playableTasks(), { skipsStale: true }))
      .map(({ name }) => name)
      .filter((name) => name.startsWith(current));
  }
  const [first = '', second] = line.slice(0, -1);
  // Only the learners' edition has an archive of packed tests, and it offers fewer commands.
  const words = availableCommands(commands, hasArchive(root));
  const command = words.find((word) => word === first);
  const help = await helpOf([
    ...(command ? [command] : []),
    ...(command === 'dev' && second !== undefined ? [second] : []),
  ]);
  // Without candidates, the shell offers files.
  const isAfterTask = command === 'dev' && second === 'mistake' && line.length > 3;
  const candidates = current.startsWith('-')
    ? optionsIn(help)
    : command === 'dev' && second === undefined
      ? [...help.matchAll(/^ {2}npx grade dev (\w+)/gm)].map(([, name = '']) => name)
      : isAfterTask
        ? []
        : ((command && argumentWords[command]) ?? [
            ...(first === '' ? words : []),
            ...(Object.hasOwn(commands, first) && !commands[first]?.tasks
              ? []
              : await taskCompletions(context, current)),
          ]);
  return [...new Set(candidates)].filter((word) => word.startsWith(current));
}

/** A negated option, such as `--no-color`, has no line of its own, and appears only in descriptions and examples. */
function optionsIn(help: string): readonly string[] {
  const listed = [...help.matchAll(/^ +(?:-\w, )?(--[\w-]+)/gm)].map(([, option = '']) => option);
  const mentioned = new Set(help.match(/--no-[\w-]+/g));
  return [...listed, ...listed.map((option) => option.replace('--', '--no-')).filter((one) => mentioned.has(one))];
}

/** Returns task numbers if the word starts with a digit, otherwise folder names and `all`. */
async function taskCompletions(context: CommandContext, current: string): Promise<readonly string[]> {
  const { tasks } = await context.loadTasks();
  const folders = tasks.map(({ id }) => id);
  if (!/^\d/.test(current)) return [...folders, 'all'];
  return folders.flatMap((id) => {
    const digits = taskNumber(id)?.toString();
    return digits === undefined ? [] : [digits.padStart(2, '0'), digits];
  });
}

function shellOf({ SHELL = 'bash' }: NodeJS.ProcessEnv): string {
  return basename(SHELL);
}

function isShell(shell: string): shell is Shell {
  return shells.some((one) => one === shell);
}

/** The scripts call the grader directly, because npx takes a second to start. */
const scripts: Readonly<Record<Shell, (node: string, grader: string) => string>> = {
  bash: (node, grader) => `grade() { ${node} ${grader} "$@"; }
_grade_complete() {
  local IFS=$'\\n'
  COMPREPLY=($(grade ${COMPLETE_FLAG} "\${COMP_WORDS[@]:0:COMP_CWORD+1}" 2>/dev/null))
}
complete -o default -F _grade_complete grade
`,
  zsh: (node, grader) => `grade() { ${node} ${grader} "$@"; }
_grade_complete() {
  local -a found
  found=("\${(@f)$(grade ${COMPLETE_FLAG} "\${(@)words[1,CURRENT]}" 2>/dev/null)}")
  compadd -a found
}
(( $+functions[compdef] )) || { autoload -Uz compinit && compinit; }
compdef _grade_complete grade
`,
  fish: (node, grader) => `function grade; ${node} ${grader} $argv; end
complete -f -c grade -a '(grade ${COMPLETE_FLAG} (commandline -opc) (commandline -ct) 2>/dev/null)'
`,
};
