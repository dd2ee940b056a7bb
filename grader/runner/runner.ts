import type { SuiteOptions } from '../harness/suite/binding.ts';
import type { ManifestTest, RunResult, Task, TestResult } from '../results/model.ts';
import type { Backend } from './backend.ts';
import { createLedger, type TestLedger } from './parent/ledger.ts';
import { defaultLimits, suiteProcessLimits, type Limits } from './limits.ts';
import type { Preparation } from './parent/prepare-job.ts';
import { startRound, type RunListener, type Round, type RoundRequest } from './parent/round.ts';
import { withTaskEvents } from './parent/task-events.ts';
import { taskResult } from './parent/task-result.ts';
import { encodeSeed } from '../harness/suite/seed-version.ts';

/** A unit is one submission with a group of its tests, whose results are collected in a ledger. */
const UNITS_PER_CHILD_MIN = 4;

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
  /**
   * Selects tests to run in a second process, parallel to the task's other tests. When a single task is graded,
   * the default is its `exhaustive` suite.
   */
  readonly runsSeparately?: (test: ManifestTest) => boolean;
  /** How many child processes run at once. The default depends on the numbers of cores and tasks. */
  readonly children?: number;
  readonly batchSizeMax?: RoundRequest['batchSizeMax'];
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
  const {
    tasks,
    options,
    isIsolated = false,
    wanted,
    runsSeparately = defaultSeparation(tasks, backend.cores),
  } = request;
  const limits = suiteProcessLimits({ ...defaultLimits, ...request.limits }, isIsolated);
  const newUnits = (): Round['units'] =>
    tasks.flatMap((task, index) =>
      splitTests(task, runsSeparately, wanted).map((filter) => ({
        index,
        task,
        ledger: createLedger(index, task.id, task.manifest, { ...limits, ...options }, filter),
      })),
    );
  const launch: RoundRequest['launch'] = (onLine) => backend.launch(limits, onLine);
  const layout = newUnits();
  const children = runsSeparately
    ? layout.length
    : (request.children ?? defaultChildCount(layout.length, backend.cores));
  const newRound = (): Round => startRound({ units: newUnits(), children, batchSizeMax: request.batchSizeMax, launch });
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
      return { graderError: error instanceof Error ? error.message : String(error) };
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
        const withEvents = withTaskEvents(listener, round.units, () => resultOf(round.units, null));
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

/** Splits a task's selected tests into one or two groups, and returns a filter for each. */
function splitTests(
  { manifest, selectedTests }: Task,
  runsSeparately: RunnerSettings['runsSeparately'],
  isRequested: NonNullable<RunnerSettings['wanted']> = () => true,
): readonly ((test: string) => boolean)[] {
  const wanted = (test: string): boolean => isRequested(test) && (selectedTests?.includes(test) ?? true);
  const tests = manifest.tests.filter(({ name }) => wanted(name));
  const separate = new Set(runsSeparately ? tests.filter(runsSeparately).map(({ name }) => name) : []);
  if (separate.size === 0 || separate.size === tests.length) return [wanted];
  // The first group gets the spare process, which is ready sooner.
  return [(test) => wanted(test) && !separate.has(test), (test) => separate.has(test)];
}

/** A task's exhaustive suite takes as long as all its other tests, so it runs in parallel if there is a second core. */
function defaultSeparation(tasks: readonly Task[], cores: number): RunnerSettings['runsSeparately'] {
  return tasks.length === 1 && cores > 1 ? ({ suite }) => suite === 'exhaustive' : undefined;
}

/** Merges the ledgers of a task's test groups, taking each result from the group that ran the test. */
function mergeResults(groupLedgers: readonly TestLedger[]): readonly TestResult[] {
  const [first = [], ...others] = groupLedgers.map((ledger) => ledger.results());
  return first.map(
    (result, position) =>
      [result, ...others.flatMap((results) => results[position] ?? [])].find(
        ({ verdict, failure }) => verdict !== 'not-run' || failure,
      ) ?? result,
  );
}

function runResult(
  { root, tasks, options }: RunnerSettings,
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
    firstSeed: encodeSeed(options.firstSeed, options.seedVersion ?? 1),
    seeds: options.seeds,
    tasks: tasks.map((task, index) => {
      const ledgers = units.filter((unit) => unit.index === index).map(({ ledger }) => ledger);
      const replaced = new Map(
        ledgers.flatMap((ledger) => ledger.replacedParts().map((one) => [one.task, one] as const)),
      );
      const replacedParts = [...(replacedAtCompileTime?.get(index) ?? []), ...replaced.values()];
      const remark = remarks?.get(index);
      const ignored = ignoredFiles(task);
      return {
        ...taskResult(root, task, mergeResults(ledgers), problems?.get(index), replacedParts),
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
