import { resolve } from 'node:path';
import yargs, { type Argv } from 'yargs';
import type { ExitCode } from '../../grading/results/exit-code.ts';
import { exitCodes } from '../../grading/results/exit-code.ts';
import { availableCommands, COMPLETE_FLAG, isCommand, type CommandWord } from '../../grading/workbook/command-words.ts';
import { formats } from '../../learning/report/formats/formats.ts';
import { hasArchive } from '../../grading/workbook/archive.ts';
import { UsageError } from '../../base/usage-error.ts';
import { addClass } from './commands/class/class.ts';
import { addCluster } from './commands/cluster.ts';
import { addCompare } from './commands/compare.ts';
import { addCompletion, completionsOf } from './commands/completion.ts';
import { addConcepts } from './commands/concepts.ts';
import { addDebug } from './commands/debug.ts';
import { addDev } from './commands/dev/dev.ts';
import { addFuzz } from './commands/fuzz.ts';
import { addGrade } from './commands/grade.ts';
import { addHandout } from './commands/handout.ts';
import { addHint } from './commands/hint.ts';
import { addImport } from './commands/import.ts';
import { addInit } from './commands/init.ts';
import { addInterview } from './commands/interview.ts';
import { addNext } from './commands/next.ts';
import { addNode } from './commands/node.ts';
import { addPlay } from './commands/play.ts';
import { addQuiz } from './commands/quiz.ts';
import { addReplay } from './commands/replay.ts';
import { addReport } from './commands/report.ts';
import { addReset } from './commands/reset.ts';
import { addRestore } from './commands/restore.ts';
import { withGroupedCommands } from './help/grouped-commands.ts';
import { collectHelpFooter } from './help/help-footer.ts';
import { suggestName } from './suggest-name.ts';
import type { AddCommand, Session } from './session.ts';
import { addSite } from './commands/site.ts';
import { addSolution } from './commands/solution.ts';
import { addWatch } from './commands/watch.ts';
import { version } from '../../../package.json';

/** The implementation of each name in `commandWords`. A missing or extra entry is a type error. */
const commands: Readonly<Record<CommandWord, AddCommand>> = {
  next: addNext,
  hint: addHint,
  interview: addInterview,
  quiz: addQuiz,
  concepts: addConcepts,
  compare: addCompare,
  fuzz: addFuzz,
  play: addPlay,
  replay: addReplay,
  debug: addDebug,
  report: addReport,
  reset: addReset,
  restore: addRestore,
  solution: addSolution,
  watch: addWatch,
  import: addImport,
  node: addNode,
  cluster: addCluster,
  completion: addCompletion,
  init: addInit,
  class: addClass,
  handout: addHandout,
  site: addSite,
  dev: addDev,
};

/** Parses the arguments with yargs and runs the command. */
export async function runCommandLine(session: Session, argv: readonly string[]): Promise<ExitCode> {
  const [word = ''] = argv;
  // Only the learners' edition has an archive of packed tests, and it offers fewer commands.
  const available = availableCommands(hasArchive(session.root));
  if (isCommand(word) && !available.includes(word)) {
    throw new UsageError(
      word === 'site'
        ? `\`grade site\` is not available in the edition for learners. In the full workbook, or where its package is installed, run: npx grade site <folder> --from "${resolve(session.root)}"`
        : `\`grade ${word}\` is not available in the edition for learners, because it needs the test sources. Run it in a clone of the workbook's repository${word === 'dev' ? '' : ', or outside this folder, where its package is installed'}.`,
    );
  }
  let code: ExitCode = exitCodes.passed;
  const finish = (one: ExitCode): void => {
    code = one;
  };
  const helpWidth = Math.min(100, session.terminal.width);
  const parser: Argv = yargs()
    .scriptName('npx grade')
    .locale('en')
    .exitProcess(false)
    .wrap(helpWidth)
    .option('color', { type: 'boolean', describe: 'Force coloured output; --no-color disables it' })
    .strict()
    .version(version)
    .alias('help', 'h')
    .fail((message: string | null, error: Error | undefined) => {
      // yargs reports some mistakes, such as an option without its value, as errors of its own.
      if (error && error.name !== 'YError') throw error;
      throw new UsageError(explainParseError(message ?? 'Could not parse the command line.', optionsOf(parser), argv));
    });
  const asksForHelp = argv.some((one) => ['--help', '-h', 'help'].includes(one));
  const footer = asksForHelp ? await collectHelpFooter(session, parser) : null;
  addGrade(parser, session, finish);
  for (const name of available) commands[name](parser, session, finish);
  if (argv[0] === COMPLETE_FLAG) {
    session.terminal.print(await completionsOf(session, parser, argv.slice(1)));
    return code;
  }
  await parser.parseAsync([...argv], {}, (_error, _args, output) => {
    if (output !== '')
      session.terminal.print([withGroupedCommands(output, available, helpWidth), ...(footer?.lines(helpWidth) ?? [])]);
  });
  return code;
}

/** Rewrites a yargs error message, suggesting the closest known option for an unknown one. */
function explainParseError(message: string, knownOptions: readonly string[], argv: readonly string[]): string {
  // For a mistyped command, yargs gives a suggestion without stating the problem.
  if (message.startsWith('Did you mean')) return `There is no such command. ${message}`;
  const unknown = /^Unknown arguments?: (.*)$/.exec(message)?.[1];
  if (unknown === undefined) return `${message}\nRun ${helpCommand(argv)} for usage.`;
  const words = unknown.split(', ');
  const surplus = words.find((word) => argv.includes(word));
  if (surplus !== undefined) return explainExtraArgument(surplus, knownOptions, argv);
  // yargs also lists `--late-penality` as `latePenality`.
  const aliases = words.filter((word) => /-[^-]/.test(word)).map((word) => word.replaceAll('-', '').toLowerCase());
  return words
    .filter((word) => !aliases.includes(word.toLowerCase()))
    .map((word) => `There is no option \`--${word}\`. ${formatSuggestion(word, knownOptions, argv)}`)
    .join('\n');
}

/** Options that take a comma-separated list. */
const listOptions = ['--tasks', '--format'];

/** Describes an unexpected argument and suggests the option that it may belong to. */
function explainExtraArgument(word: string, knownOptions: readonly string[], argv: readonly string[]): string {
  const at = argv.indexOf(word);
  const option = argv.findLastIndex((one, i) => i < at && one.startsWith('-'));
  const isListItem = listOptions.includes(argv[option] ?? '') && at > option + 1;
  const suggestion = isListItem
    ? `${argv[option] ?? ''} ${argv
        .slice(option + 1)
        .filter((one, i, all) => all.slice(0, i + 1).every((before) => !before.startsWith('-')))
        .join(',')}`
    : /^\d+$/.test(word) && knownOptions.includes('seed')
      ? `--seed ${word}`
      : null;
  return `Unexpected argument \`${word}\`. ${suggestion === null ? `Run ${helpCommand(argv)} for usage.` : `Did you mean \`${suggestion}\`?`}`;
}

/** Returns the long option names of the command being parsed. `getOptions` is missing from yargs' type declarations. */
function optionsOf(parser: Argv): readonly string[] {
  const { key } = (
    parser as unknown as { getOptions: () => { readonly key: Readonly<Record<string, unknown>> } }
  ).getOptions();
  return Object.keys(key).filter((name) => name.length > 1);
}

function formatSuggestion(word: string, knownOptions: readonly string[], argv: readonly string[]): string {
  const isFormat = argv[0] === 'report' && formats.some(({ name }) => name === word);
  const suggestion = isFormat ? `format ${word}` : suggestName(word, knownOptions);
  if (suggestion !== null) return `Did you mean \`--${suggestion}\`?`;
  if (isCommand(word)) return `Did you mean the command \`npx grade ${word}\`?`;
  return `Run ${helpCommand(argv)} to list the options.`;
}

/** Quotes the command that prints the help for the command in `argv`. */
function helpCommand([first, second = '']: readonly string[]): string {
  const isSubcommand = first === 'dev' ? /^\w/.test(second) : first === 'class' && second === 'merge';
  const words = isCommand(first) ? [first, ...(isSubcommand ? [second] : [])] : [];
  return `\`${['npx grade', ...words, '--help'].join(' ')}\``;
}
