import { resolve } from 'node:path';
import yargs, { type Argv } from 'yargs';
import { Parser } from 'yargs/helpers';
import { exitCodes, type ExitCode } from '../../grading/results/exit-code.ts';
import { commands, isCommand } from './command-table.ts';
import { formats } from '../../learning/report/formats/formats.ts';
import { hasArchive } from '../../grading/workbook/archive.ts';
import { UsageError } from '../../base/usage-error.ts';
import { helpHeaderLines, collectHelpFooter } from './help.ts';
import { suggestName } from './suggest-name.ts';
import { availableCommands, COMPLETE_FLAG, type CommandContext } from './command-context.ts';
import { version } from '../../../package.json';

/** Parses the arguments with yargs and runs the command. */
export async function runCommandLine(context: CommandContext, argv: readonly string[]): Promise<ExitCode> {
  const [word = ''] = argv;
  if (isCommand(word) && commands[word].needsSources && hasArchive(context.root)) {
    throw new UsageError(
      word === 'site'
        ? `\`grade site\` is not available in the edition for learners. In the full workbook, or where its package is installed, run: npx grade site <folder> --from "${resolve(context.root)}"`
        : `\`grade ${word}\` is not available in the edition for learners, because it needs the test sources. Run it in a clone of the workbook's repository${word === 'dev' ? '' : ', or outside this folder, where its package is installed'}.`,
    );
  }
  if (word === COMPLETE_FLAG) {
    const { completionsOf } = await import('./commands/completion.ts');
    const helpOf = async (words: readonly string[]): Promise<string> => {
      const line = [...words, '--help'];
      return (await parse(context, createParser(context, line), line)).output;
    };
    context.terminal.print(await completionsOf(context, helpOf, argv.slice(1)));
    return exitCodes.passed;
  }
  const parser = createParser(context, argv);
  const asksForHelp = argv.some((one) => ['--help', '-h', 'help'].includes(one));
  const footer = asksForHelp ? await collectHelpFooter(context, parser) : null;
  const { code, output } = await parse(context, parser, argv);
  if (output !== '') context.terminal.print([output, ...(footer?.lines(helpWidthOf(context)) ?? [])]);
  return code;
}

/** Registers and runs only the command in `argv`, or else grading. `output` is the help or the version, if requested. */
async function parse(
  context: CommandContext,
  parser: Argv,
  argv: readonly string[],
): Promise<{ readonly code: ExitCode; readonly output: string }> {
  // Only the learners' edition has an archive of packed tests, and it offers fewer commands.
  const available = availableCommands(commands, hasArchive(context.root)).filter(isCommand);
  // Options may precede the command.
  const [first] = Parser([...argv], {
    boolean: ['color', 'help', 'h', 'version'],
    configuration: { 'populate--': true },
  })._;
  const word = available.find((one) => one === first);
  const { addCommand } = await (word ? commands[word].load() : import('./commands/grade.ts'));
  let code: ExitCode = exitCodes.passed;
  let output = '';
  addCommand(parser, context, (one) => (code = one));
  await parser.parseAsync([...argv], {}, (_error, _args, text) => {
    output = text;
  });
  const isMainHelp = !word && output !== '' && output !== version;
  return { code, output: [...(isMainHelp ? helpHeaderLines(available, helpWidthOf(context)) : []), output].join('\n') };
}

function helpWidthOf({ terminal }: CommandContext): number {
  return Math.min(100, terminal.width);
}

function createParser(context: CommandContext, argv: readonly string[]): Argv {
  const parser: Argv = yargs()
    .scriptName('npx grade')
    .locale('en')
    .exitProcess(false)
    .wrap(helpWidthOf(context))
    .option('color', { type: 'boolean', describe: 'Force coloured output; --no-color disables it' })
    .strict()
    .version(version)
    .alias('help', 'h')
    .fail((message: string | null, error: Error | undefined) => {
      // yargs reports some mistakes, such as an option without its value, as errors of its own.
      if (error && error.name !== 'YError') throw error;
      throw new UsageError(explainParseError(message ?? 'Could not parse the command line.', optionsOf(parser), argv));
    });
  return parser;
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
