import { spawn, type ChildProcess } from 'node:child_process';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { pathToFileURL } from 'node:url';
import { createDiagnosisWorker, type DiagnosisWorker } from '../../grading/diagnosis/diagnosis-worker.ts';
import { toolkitIn } from '../../grading/runner/toolkit.ts';
import { onFileFinished } from '../cleanup.ts';
import type { FixtureWorkbook } from '../workbook.ts';
import type * as Cli from '../../apps/cli/cli.ts';
import { createTerminal } from '../../apps/cli/terminal/terminal.ts';

export interface CommandOutcome {
  readonly code: number | null;
  readonly out: string;
  readonly err: string;
}

/** The compiled command line, bound to a workbook. */
export interface CommandLine {
  /** Runs a command in the test's process, to avoid reloading the grader. Suites still run in child processes. */
  readonly grade: (...args: string[]) => Promise<CommandOutcome>;
  /** Runs a command in a new process, as a shell would. */
  readonly spawnGrade: (...args: string[]) => Promise<CommandOutcome>;
  readonly start: (args: readonly string[], cwd?: string, input?: string) => ChildProcess;
  /** Waits for a process from `start` to exit, and returns its exit code and output. */
  readonly finish: (child: ChildProcess) => Promise<CommandOutcome>;
}

/** Returns functions that run the grader in `book`, without a TTY or colours. */
export function gradeIn(book: Pick<FixtureWorkbook, 'root' | 'bundle' | 'cli' | 'write'>): CommandLine {
  book.write(
    'grade.mjs',
    `import { main } from ${JSON.stringify(pathToFileURL(book.cli).href)};
     process.exitCode = await main({ root: import.meta.dirname, bundle: ${JSON.stringify(book.bundle)}, argv: process.argv.slice(2) });`,
  );
  const start: CommandLine['start'] = (args, cwd = book.root, input?: string) => {
    const child = spawn(process.execPath, [join(book.root, 'grade.mjs'), ...args], {
      cwd,
      env: environment(),
      stdio: [input === undefined ? 'ignore' : 'pipe', 'pipe', 'pipe'],
    });
    child.stdin?.end(input);
    return child;
  };
  const toolkit = toolkitIn(book.bundle);
  // Loading TypeScript into a new thread would cost more than most of these gradings.
  const idleWorkers: DiagnosisWorker[] = [];
  onFileFinished(() => Promise.all(idleWorkers.map((worker) => worker.close())));
  const grade: CommandLine['grade'] = async (...args) => {
    const { runCommand } = (await import(pathToFileURL(book.cli).href)) as typeof Cli;
    const printed = { out: '', err: '' };
    const terminal = createTerminal(args, {
      stdout: { write: (chunk) => (printed.out += chunk) },
      stderr: { write: (chunk) => (printed.err += chunk) },
      env: environment(),
    });
    const diagnosisWorker = idleWorkers.pop() ?? createDiagnosisWorker(toolkit.diagnosis, book.root);
    const code = await runCommand({ root: book.root, cwd: book.root, toolkit, terminal, diagnosisWorker }, args);
    idleWorkers.push(diagnosisWorker);
    return { code, ...printed };
  };
  return { start, finish, grade, spawnGrade: (...args) => finish(start(args)) };
}

function environment(): NodeJS.ProcessEnv {
  return { ...process.env, NO_COLOR: '', FORCE_COLOR: '' };
}

async function finish(child: ChildProcess): Promise<CommandOutcome> {
  const { stdout, stderr } = child;
  if (!stdout || !stderr) throw new Error('The command has no output to read.');
  const code = new Promise<number | null>((resolve) => child.once('close', resolve));
  const [out, err] = await Promise.all([text(stdout), text(stderr)]);
  return { code: await code, out, err };
}
