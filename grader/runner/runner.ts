import { rmSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import type { SuiteOptions } from '../harness/suite/binding.ts';
import type { HostCommand } from '../isolate/fence.ts';
import type { ManifestTest, RunResult, Task, TaskResult, TestResult } from '../results/model.ts';
import { ignoredFiles } from './ignored-files.ts';
import { launchChild } from './launch.ts';
import { createLedger, type Ledger } from './ledger.ts';
import { defaultLimits, holderLimits, judgeLimits, type Limits } from './limits.ts';
import type { Preparation } from './prepare.ts';
import { startRound, type Listener, type Round } from './round.ts';
import { taskResult } from './task-result.ts';
import type { Toolkit } from './toolkit.ts';
import { newWorkFolder, removeAbandoned } from './work-folder.ts';

const UNITS_PER_CHILD_MIN = 4;

export interface RunnerRequest {
  /** The workbook's folder. */
  readonly root: string;
  /** The same task may stand here several times, with a submission each. */
  readonly tasks: readonly Task[];
  readonly options: SuiteOptions;
  readonly toolkit: Toolkit;
  readonly limits?: Partial<Limits>;
  /** Holds every submission in a process of its own that is started so; beside the suites unless given. */
  readonly host?: HostCommand;
  /** Runs these tests only; all of them unless given. */
  readonly wanted?: (test: string) => boolean;
  /** Tests that have a process of their own, beside that of a task's others; asked again before each run. A single task's explorations unless given. */
  readonly apart?: (test: ManifestTest) => boolean;
  /** Child processes at a time; as many as the machine and the tasks make good use of unless given. */
  readonly children?: number;
}

/** Grades the same tasks any number of times, one run after the other; what doesn't depend on a submission is compiled once. */
export interface Runner {
  /** Grades the files as they are now, each time in new processes. */
  readonly grade: (listener?: Listener) => Promise<RunResult>;
  /**
   * Gets the next run's processes ready, up to the point where the submission is loaded; resolves when they stand there. Not
   * that far where submissions are held apart, which are read earlier: there they are only started.
   */
  readonly poise: () => Promise<void>;
  /** The same, and then they pass the time with the reference, which makes the next run faster. Not while another run is under way. */
  readonly practise: () => Promise<void>;
  /** Ends what stands ready, and removes what was compiled. No run may be under way. */
  readonly close: () => Promise<void>;
}

export function openRunner(request: RunnerRequest): Runner {
  const { root, tasks, options, toolkit, host, wanted, apart = apartByDefault(tasks) } = request;
  const asked = { ...defaultLimits, ...request.limits };
  const limits = judgeLimits(asked, host !== undefined);
  if (host) removeAbandoned();
  const folder = newWorkFolder();
  const newUnits = (): Round['units'] =>
    tasks.flatMap((task, index) =>
      partsOf(task, apart, wanted).map((part) => ({
        index,
        task,
        ledger: createLedger(index, task.id, task.manifest, { ...limits, ...options }, part),
      })),
    );
  const newRound = (): Round => {
    const units = newUnits();
    return startRound({
      units,
      children: apart ? units.length : (request.children ?? childrenFor(units.length)),
      launch: (onLine) => launchChild({ file: toolkit.child, folder, limits, onLine }),
    });
  };

  let standing: Round | null = newRound();
  // The compiler is loaded while the child already starts.
  const compiler = import('./prepare.ts').then(({ prepare }) =>
    prepare({
      root,
      tasks,
      folder,
      toolkit,
      options,
      ...(host && { isolation: { host, limits: holderLimits(asked, options.seeds) } }),
    }),
  );
  const compile = async (): Promise<Preparation | { readonly graderError: string }> => {
    try {
      return await (
        await compiler
      )();
    } catch (error) {
      return { graderError: error instanceof Error ? error.message : String(error) };
    }
  };
  /** The last run's, or the one under way. Only a run compiles anew: its processes load the submission when they come to it, perhaps late. */
  let preparation: ReturnType<typeof compile> | undefined;

  const poise = async (): Promise<void> => {
    // Since it was started, other tests may have come to be apart.
    if (standing && testsOf(standing.units) !== testsOf(newUnits())) {
      void standing.stop();
      standing = null;
    }
    standing ??= newRound();
    const round = standing;
    if (host) return;
    const prepared = await (preparation ??= compile());
    if ('job' in prepared && round === standing) await round.poise(prepared.job);
  };

  return {
    grade: async (listener = {}) => {
      const { signal } = listener;
      // What stood ready before the first run may still be compiling, to the same places.
      await preparation;
      preparation = compile();
      const prepared = await preparation;
      const resultOf = (units: Round['units'], graderError: string | null): RunResult => ({
        ...runResult(request, units, 'job' in prepared ? prepared : {}, graderError),
        ...(signal?.aborted && { interrupted: true }),
      });
      if ('graderError' in prepared) return resultOf(newUnits(), prepared.graderError);
      const { job, problems } = prepared;
      const giveUp = (units: Round['units']): void => {
        for (const { index, ledger } of units) if (problems.has(index)) ledger.giveUp('not-run');
      };
      if (problems.size === tasks.length) {
        // Whoever stands ready waits on, for a file that can be loaded.
        const units = newUnits();
        giveUp(units);
        return resultOf(units, null);
      }
      const round = standing ?? newRound();
      standing = null;
      giveUp(round.units);
      try {
        return resultOf(
          round.units,
          await round.run(
            job,
            tellingTasks(listener, round.units, (place) => resultOf(round.units, null).tasks[place]),
          ),
        );
      } finally {
        await round.stop();
      }
    },
    poise,
    practise: async () => {
      await poise();
      if (!host) standing?.practise();
    },
    close: async () => {
      await Promise.all([preparation, standing?.stop()]);
      standing = null;
      rmSync(folder, { recursive: true, force: true, maxRetries: 3 });
    },
  };
}

/** A task is over with the last of its tests. */
function tellingTasks(
  listener: Listener,
  units: Round['units'],
  resultAt: (place: number) => TaskResult | undefined,
): Listener {
  const { onTest, onTask } = listener;
  if (!onTask) return listener;
  return {
    ...listener,
    onTest: (task, line) => {
      onTest?.(task, line);
      const own = units.filter((unit) => unit.task === task);
      const result =
        line.kind === 'end' && own.every(({ ledger }) => ledger.pending().length === 0)
          ? resultAt(own[0]?.index ?? 0)
          : undefined;
      if (result) onTask(task, result);
    },
  };
}

/** Which tests are to be run together, part by part; none is empty unless the task is. */
function partsOf(
  { manifest }: Task,
  apart: RunnerRequest['apart'],
  wanted: NonNullable<RunnerRequest['wanted']> = () => true,
): readonly ((test: string) => boolean)[] {
  const tests = manifest.tests.filter(({ name }) => wanted(name));
  const first = new Set(apart ? tests.filter(apart).map(({ name }) => name) : []);
  if (first.size === 0 || first.size === tests.length) return [wanted];
  return [(test) => first.has(test), (test) => wanted(test) && !first.has(test)];
}

/** Explorations of one task take as long as all its other tests: with a second processor, nobody waits for both. */
function apartByDefault(tasks: readonly Task[]): RunnerRequest['apart'] {
  return tasks.length === 1 && availableParallelism() > 1 ? ({ suite }) => suite === 'exhaustive' : undefined;
}

/** Which tests are still to be run, unit by unit, as a text to compare. */
function testsOf(units: Round['units']): string {
  return JSON.stringify(units.map(({ ledger }) => ledger.pending()));
}

/** Of tests in several parts each is told by the part that ran it; the others call it not run, and say no more. */
function resultsIn(parts: readonly Ledger[]): readonly TestResult[] {
  const [first = [], ...others] = parts.map((ledger) => ledger.results());
  return first.map(
    (result, place) =>
      [result, ...others.flatMap((results) => results[place] ?? [])].find(
        ({ verdict, failure }) => verdict !== 'not-run' || failure,
      ) ?? result,
  );
}

function runResult(
  { root, tasks, options, host }: RunnerRequest,
  units: Round['units'],
  { problems, remarks, standIns }: Partial<Preparation>,
  graderError: string | null,
): RunResult {
  const errors = new Set([
    ...(graderError === null ? [] : [graderError]),
    ...units.flatMap(({ ledger }) => ledger.suiteErrors()),
  ]);
  return {
    firstSeed: options.firstSeed,
    seeds: options.seeds,
    tasks: tasks.map((task, index) => {
      const ledgers = units.filter((unit) => unit.index === index).map(({ ledger }) => ledger);
      const replaced = new Map(ledgers.flatMap((ledger) => ledger.standIns().map((one) => [one.task, one] as const)));
      const stoodIn = [...(standIns?.get(index) ?? []), ...replaced.values()];
      const remark = remarks?.get(index);
      return {
        ...taskResult(root, task, resultsIn(ledgers), problems?.get(index), stoodIn),
        ...(remark !== undefined && { remark }),
        ...ignoredBy(task, host !== undefined),
      };
    }),
    ...(errors.size > 0 && { graderError: [...errors].join('\n') }),
  };
}

/** A second process costs most of a second to start, so each wants a few tasks. */
function childrenFor(units: number): number {
  return Math.max(1, Math.min(availableParallelism(), Math.floor(units / UNITS_PER_CHILD_MIN)));
}

function ignoredBy(task: Task, isApart: boolean): Pick<TaskResult, 'ignored'> {
  const ignored = ignoredFiles(task, isApart);
  return ignored.length > 0 ? { ignored } : {};
}
