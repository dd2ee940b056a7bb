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

/** The context that every command receives. */
export interface CommandContext extends Environment, Workbook {}

/** Creates the context for one command. Tasks load lazily, so `--help` works even if they are unreadable. */
export function createCommandContext(environment: Environment): CommandContext {
  let discovery: Promise<Discovery> | undefined;
  return { ...environment, loadTasks: () => (discovery ??= discover(environment.root)) };
}

/** Registers a command with yargs. The command's handler passes its exit code to `finish`. */
export type AddCommand = (yargs: Argv, context: CommandContext, finish: (code: ExitCode) => void) => Argv;
