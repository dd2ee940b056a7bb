import { describeMissing } from '../../bin/describe-missing.js';
import { missingPathsOf, requireFolders } from '../../grading/workbook/missing-folders.ts';
import { commands, isCommand } from './command-table.ts';
import { installStarters } from '../../learning/progress/install-starters.ts';
import { exitCodes, type ExitCode } from '../../grading/results/exit-code.ts';
import { jsonError } from '../../learning/report/json.ts';
import { withSpareChild } from '../../grading/runner/parent/spawn-child.ts';
import { toolkitIn } from '../../grading/runner/toolkit.ts';
import { UsageError } from '../../base/usage-error.ts';
import { expandAliases } from './aliases.ts';
import { showMap } from './commands/map.ts';
import { requireMatchingWorkbook } from './actions/own-workbook.ts';
import { COMPLETE_FLAG, createCommandContext, type Environment, type CommandContext } from './command-context.ts';
import { createTerminal } from './terminal/terminal.ts';

export interface Invocation {
  /** The workbook's folder. */
  readonly root: string;
  /** Folder of the compiled grader. */
  readonly bundle: string;
  /** The command-line arguments, without the program name. */
  readonly argv: readonly string[];
}

/** The grader's entry point: runs a command on this process's terminal and returns the exit code. */
export async function main({ root, bundle, argv }: Invocation): Promise<ExitCode> {
  exitOnBrokenPipe();
  const toolkit = toolkitIn(bundle);
  const run = (): Promise<ExitCode> =>
    runCommand({ root, cwd: process.cwd(), toolkit, terminal: createTerminal(argv) }, argv);
  return namesOnlyTasks(argv) ? withSpareChild(toolkit.child, run) : run();
}

/** Runs one command line and returns its exit code. Errors are printed, never thrown. */
export async function runCommand(environment: Environment, argv: readonly string[]): Promise<ExitCode> {
  const { root, terminal } = environment;
  try {
    const context = createCommandContext(environment, commands);
    const expanded = await expandAliases(argv, context);
    requireMatchingWorkbook(environment, expanded);
    if (needsWorkbook(expanded)) await requireFolders(root, context.loadTasks);
    const starterProblem = await installStarters(root);
    if (starterProblem !== null) terminal.note(starterProblem);
    return await dispatch(context, expanded);
  } catch (error) {
    const isUsage = error instanceof UsageError;
    const code = isUsage ? exitCodes.usage : exitCodes.graderError;
    const message = isUsage ? error.message : describeFailure(root, error);
    terminal.note(message);
    if (/(^| )--(json|format[ =]json)( |$)/.test(argv.join(' '))) terminal.printRaw(jsonError(message, code));
    return code;
  }
}

/**
 * Imports yargs and the grading code on demand, because loading them takes longer than printing the progress overview
 * (`showMap`).
 */
async function dispatch(context: CommandContext, argv: readonly string[]): Promise<ExitCode> {
  if (argv.length === 0) return showMap(context);
  if (namesOnlyTasks(argv)) return (await import('./actions/grade-tasks.ts')).gradeTasks(context, { tasks: argv });
  const { runCommandLine } = await import('./command-line.ts');
  return runCommandLine(context, argv);
}

function namesOnlyTasks(argv: readonly string[]): boolean {
  return argv.length > 0 && !isCommand(argv[0]) && argv.every((word) => !word.startsWith('-'));
}

/** Help and tab completion work in a damaged workbook too. */
function needsWorkbook(argv: readonly string[]): boolean {
  const [command] = argv;
  return command !== 'completion' && !argv.some((word) => ['--help', '-h', '--version', COMPLETE_FLAG].includes(word));
}

function describeFailure(root: string, error: unknown): string {
  const missing = missingPathsOf(root, error);
  return missing.length > 0 ? describeMissing(root, missing) : `Internal grader error. ${formatInternalError(error)}`;
}

function formatInternalError(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  return process.env['GRADE_DEBUG']
    ? (error.stack ?? error.message)
    : `${error.message} (Set GRADE_DEBUG=1 for a stack trace.)`;
}

/** Exits quietly when the reader closes the pipe early, as in `grade | head -1`. */
function exitOnBrokenPipe(): void {
  for (const stream of [process.stdout, process.stderr]) {
    stream.on('error', (error: NodeJS.ErrnoException) => {
      if (error.code !== 'EPIPE') throw error;
      process.exit();
    });
  }
}
