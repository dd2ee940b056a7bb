import { isEqual } from '../../harness/kernel/plain.ts';
import type { Task, TestResult } from '../../results/model.ts';
import { isNotWritten } from '../../results/is-not-written.ts';
import type { Job } from '../job.ts';
import { createLedger } from './ledger.ts';
import type { Limits } from '../limits.ts';
import { startRound, type Round, type RoundRequest, type RunListener } from './round.ts';

/**
 * Runs tests that failed last time in an extra process, only to show their verdicts early. Reordering the real run would
 * change its report, because a test's explanation depends on the tests before it, as does code with hidden state.
 */
export interface Preview extends Pick<Round, 'preload' | 'warmUp' | 'stop'> {
  readonly run: (
    job: Job,
    onPreview: RunListener['onPreview'],
    unloadable: ReadonlyMap<number, unknown>,
  ) => Promise<unknown>;
}

/** For each task of a run, the names of the tests to preview. */
type PreviewPlan = readonly (readonly string[])[];

/**
 * Chooses the first failure of each suite, since each choice runs twice. Skips tests that a process of the real run
 * begins with (`leading`), and those that exhausted time or memory.
 */
export function testsToPreview(lastResults: readonly TestResult[], leading: readonly string[]): readonly string[] {
  const failed = lastResults.filter(
    (test) => (test.verdict === 'fail' || test.verdict === 'learner-error') && !isNotWritten(test),
  );
  return failed
    .filter((test) => test === failed.find(({ suite }) => suite === test.suite) && !leading.includes(test.name))
    .map(({ name }) => name);
}

/** Keeps the next run's preview ready. A preview is null if there is nothing to run. */
export interface Previews {
  /** Returns the idle preview, first starting or replacing it if necessary. */
  readonly next: () => Preview | null;
  /** Like `next`, but the caller must stop the preview. */
  readonly take: () => Preview | null;
  readonly close: () => Promise<unknown>;
}

export function openPreviews(
  tasks: readonly Task[],
  limits: Limits,
  launch: RoundRequest['launch'],
  testsOf: (task: Task) => readonly string[],
): Previews {
  let idle: { readonly plan: PreviewPlan; readonly preview: Preview | null } | undefined;
  let stopping: Promise<unknown> | undefined;
  const close = (): Promise<unknown> => (stopping = Promise.all([stopping, idle?.preview?.stop()]));
  const next = (): Preview | null => {
    const plan = tasks.map(testsOf);
    if (!idle || !isEqual(idle.plan, plan)) {
      void close();
      idle = { plan, preview: startPreview(tasks, plan, limits, launch) };
    }
    return idle.preview;
  };
  return {
    next,
    close,
    take: () => {
      const preview = next();
      idle = undefined;
      return preview;
    },
  };
}

function startPreview(
  tasks: readonly Task[],
  plan: PreviewPlan,
  limits: Limits,
  launch: RoundRequest['launch'],
): Preview | null {
  const selected = [...tasks.entries()].filter(([index]) => plan[index]?.length);
  if (selected.length === 0) return null;
  // `untilFailure` skips shrinking, but also the retries that tell a capstone's failures from those of earlier parts.
  const options = {
    withoutCauses: true,
    ...(selected.every(([, { own }]) => !own) && { untilFailure: true as const }),
  } as const;
  const units = selected.map(([index, task]) => ({
    index,
    task,
    ledger: createLedger(
      index,
      task.id,
      task.manifest,
      { ...limits, ...options },
      (test) => plan[index]?.includes(test) ?? false,
    ),
  }));
  const round = startRound({ units, children: 1, launch });
  const adapt = (job: Job): Job => ({ ...job, options: { ...job.options, ...options } });
  return {
    preload: (job) => round.preload(adapt(job)),
    warmUp: round.warmUp,
    stop: round.stop,
    run: (job, onPreview, unloadable) => {
      for (const { index, ledger } of units) if (unloadable.has(index)) ledger.giveUp('not-run');
      return round.run(adapt(job), {
        onTest: (task, line) => {
          if (line.kind !== 'end') return;
          onPreview?.(task, line);
          if (line.verdict !== 'pass') void round.stop();
        },
        onAbnormalExit: () => void round.stop(),
      });
    },
  };
}
