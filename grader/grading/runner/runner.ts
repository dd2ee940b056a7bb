import type { SuiteOptions } from '../../harness/suite/binding.ts';
import type { RunResult, Task } from '../results/model.ts';
import { messageOf } from '../../base/text/message-of.ts';
import type { Backend } from './backend.ts';
import { createLedger } from './parent/ledger.ts';
import { defaultLimits, suiteProcessLimits, type Limits } from './limits.ts';
import type { Preparation } from './parent/prepare-job.ts';
import { startRound, type RunListener, type Round, type RoundRequest } from './parent/round.ts';
import { launchWithSpeculation } from './parent/speculation.ts';
import { withTaskEvents } from './parent/task-events.ts';
import { taskResult } from './parent/task-result.ts';

/** A unit is one submission, whose results are collected in a ledger. */
const UNITS_PER_CHILD_MIN = 4;
/** Each process loads and optimises the harness anew, so more of them would mostly add memory. */
const PROCESSES_PER_TASK_MAX = 3;

export interface RunnerSettings {
  /** The workbook's folder. */
  readonly root: string;
  /** A task may appear several times with different submissions. */
  readonly tasks: readonly Task[];
  readonly options: SuiteOptions;
  readonly limits?: Partial<Limits>;
  /** Whether submissions run in sandboxes instead of beside the suites. */
  readonly isIsolated?: boolean;
  /** Selects the tests to run. Defaults to all. */
  readonly wanted?: (test: string) => boolean;
  /** How many child processes run at once. The default depends on the numbers of cores and tasks. */
  readonly children?: number;
}

/** Grades the same tasks repeatedly, one run at a time. Suites and reference solutions are compiled only once. */
export interface Runner {
  /** Grades the files' current contents. Processes are never reused between runs. */
  readonly grade: (listener?: RunListener) => Promise<RunResult>;
  /**
   * Starts the next run's processes and resolves when they have loaded everything except the submissions. In isolation
   * it only starts them, because loading a suite there also reads the submission.
   */
  readonly preload: () => Promise<void>;
  /** Preloads, then warms up the JIT on the reference to speed up the next run. Must not be called during a run. */
  readonly warmUp: () => Promise<void>;
  /** Stops idle processes and removes the compiled files. Must not be called during a run. */
  readonly close: () => Promise<void>;
}

export function createRunner(request: RunnerSettings, backend: Backend): Runner {
  const { tasks, options, isIsolated = false } = request;
  const limits = suiteProcessLimits({ ...defaultLimits, ...request.limits }, isIsolated);
  const newUnits = (): Round['units'] =>
    tasks.map((task, index) => ({
      index,
      task,
      ledger: createLedger(
        index,
        task.id,
        task.manifest,
        { ...limits, ...options, ...task.options },
        selectionOf(task, request),
      ),
    }));
  const count = speculativeProcessCount(request, backend.cores);
  const launch: RoundRequest['launch'] = (onLine) =>
    count > 0
      ? launchWithSpeculation({ launch: backend.launch, limits, count }, onLine)
      : backend.launch(limits, onLine);
  const children = request.children ?? defaultChildCount(tasks.length, backend.cores);
  const newRound = (): Round => startRound({ units: newUnits(), children, launch });
  // A round is one grading pass with its child processes. This one is spawned ahead of the next run.
  let idleRound: Round | null = newRound();
  // Opened last, so that the compiler loads while the children start.
  const compiler = backend.openCompiler();
  const compile = async (): Promise<Preparation | { readonly graderError: string }> => {
    try {
      return await (
        await compiler
      )();
    } catch (error) {
      return { graderError: messageOf(error) };
    }
  };
  /** The latest compilation. Only `grade` recompiles, because a run in progress may still load the output files. */
  let preparation: ReturnType<typeof compile> | undefined;

  const preload = async (): Promise<void> => {
    idleRound ??= newRound();
    const round = idleRound;
    if (isIsolated) return;
    const prepared = await (preparation ??= compile());
    if ('job' in prepared && round === idleRound) await round.preload(prepared.job);
  };

  return {
    grade: async (listener = {}) => {
      const { signal } = listener;
      // A preload may still be compiling to the same paths.
      await preparation;
      preparation = compile();
      const prepared = await preparation;
      const resultOf = (units: Round['units'], graderError: string | null): RunResult => ({
        ...runResult(request, backend, units, 'job' in prepared ? prepared : {}, graderError),
        ...(signal?.aborted && { interrupted: true }),
      });
      if ('graderError' in prepared) return resultOf(newUnits(), prepared.graderError);
      const { job, problems } = prepared;
      const skipUnloadable = (units: Round['units']): void => {
        for (const { index, ledger } of units) if (problems.has(index)) ledger.giveUp('not-run');
      };
      if (problems.size === tasks.length || prepared.hasBrokenReference) {
        // Nothing can run, so keep the idle processes for next time.
        const units = newUnits();
        skipUnloadable(units);
        return resultOf(units, null);
      }
      const round = idleRound ?? newRound();
      idleRound = null;
      skipUnloadable(round.units);
      try {
        const withEvents = withTaskEvents(listener, round.units, (unit) => resultOf([unit], null));
        return resultOf(round.units, await round.run(job, withEvents));
      } finally {
        await round.stop();
      }
    },
    preload,
    warmUp: async () => {
      await preload();
      if (isIsolated || !idleRound) return;
      idleRound.warmUp();
    },
    close: async () => {
      await Promise.all([preparation, idleRound?.stop()]);
      idleRound = null;
      backend.close();
    },
  };
}

function selectionOf({ selectedTests }: Task, { wanted = () => true }: RunnerSettings): (test: string) => boolean {
  return (test) => wanted(test) && (selectedTests?.includes(test) ?? true);
}

/** Only a single task leaves cores idle, and only if the caller doesn't divide them itself. */
function speculativeProcessCount(request: RunnerSettings, cores: number): number {
  const { tasks, children, options } = request;
  const [task] = tasks;
  // A speculative process passes on results, but no transcripts.
  if (!task || tasks.length > 1 || children !== undefined || options.tell) return 0;
  const tests = task.manifest.tests.map(({ name }) => name).filter(selectionOf(task, request));
  return Math.max(0, Math.min(cores, tests.length, PROCESSES_PER_TASK_MAX) - 1);
}

function runResult(
  { root, options }: RunnerSettings,
  { ignoredFiles }: Backend,
  units: Round['units'],
  { problems, remarks, replacedAtCompileTime }: Partial<Preparation>,
  graderError: string | null,
): RunResult {
  const errors = new Set([
    ...(graderError === null ? [] : [graderError]),
    ...units.flatMap(({ ledger }) => ledger.suiteErrors()),
  ]);
  return {
    firstSeed: options.firstSeed,
    seeds: options.seeds,
    tasks: units.map(({ task, index, ledger }) => {
      const replacedParts = [...(replacedAtCompileTime?.get(index) ?? []), ...ledger.replacedParts()];
      const remark = remarks?.get(index);
      const ignored = ignoredFiles(task);
      return {
        ...taskResult(root, task, ledger.results(), problems?.get(index), replacedParts),
        ...(remark !== undefined && { remark }),
        ...(ignored.length > 0 && { ignored }),
      };
    }),
    ...(errors.size > 0 && { graderError: [...errors].join('\n') }),
  };
}

/** A process takes almost a second to start, so each should get several tasks. */
function defaultChildCount(units: number, cores: number): number {
  return Math.max(1, Math.min(cores, Math.floor(units / UNITS_PER_CHILD_MIN)));
}
