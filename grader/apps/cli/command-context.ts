import type { Argv } from 'yargs';
import type { DiagnosisWorker } from '../../grading/diagnosis/diagnosis-worker.ts';
import type { ExitCode } from '../../grading/results/exit-code.ts';
import type { Discovery } from '../../grading/results/model.ts';
import type { Toolkit } from '../../grading/runner/toolkit.ts';
import { discover, type Workbook } from '../../grading/workbook/discover.ts';
import type { Terminal } from './terminal/terminal.ts';

/** Where a command runs and prints. */
export interface Environment {
  /** The workbook's folder. */
  readonly root: string;
  readonly cwd: string;
  /** Paths of the grader's compiled entry points. */
  readonly toolkit: Toolkit;
  readonly terminal: Terminal;
  /** Lets consecutive commands in one process share a thread. By default, each grading starts its own. */
  readonly diagnosisWorker?: DiagnosisWorker;
}

export interface Command {
  /** Its heading in the main help. */
  readonly group: 'Start here' | 'Learning' | 'Interviews' | 'Teaching' | 'Setup' | 'Advanced';
  readonly summary: string;
  /** Words that people guess instead. */
  readonly aliases?: readonly string[];
  /** Where its arguments may name tasks. Tab completion offers them, and `task 3` means `3` as the first argument. */
  readonly tasks?: 'first' | 'anywhere';
  /** It needs the sources of the solutions and hidden tests, which the learners' edition lacks. */
  readonly needsSources?: true;
  /** An installed package runs it outside a workbook, because it needs no learner's files and changes no tasks. */
  readonly runsInPackage?: true;
  readonly load: () => Promise<{ readonly addCommand: AddCommand }>;
}

/** By the word that runs them, in the order of the main help. */
export type Commands = Readonly<Record<string, Command>>;

/** The hidden flag that the shell scripts pass on each Tab press, followed by the words typed so far. */
export const COMPLETE_FLAG = '--complete-line';

/** The context that every command receives. */
export interface CommandContext extends Environment, Workbook {
  readonly commands: Commands;
}

/** Creates the context for one command. Tasks load lazily, so `--help` works even if they are unreadable. */
export function createCommandContext(environment: Environment, commands: Commands): CommandContext {
  let discovery: Promise<Discovery> | undefined;
  return { ...environment, commands, loadTasks: () => (discovery ??= discover(environment.root)) };
}

/** Registers a command with yargs. The command's handler passes its exit code to `finish`. */
export type AddCommand = (yargs: Argv, context: CommandContext, finish: (code: ExitCode) => void) => Argv;

export function availableCommands(commands: Commands, isLearnerEdition: boolean): readonly string[] {
  return Object.keys(commands).filter((word) => !(isLearnerEdition && commands[word]?.needsSources));
}
