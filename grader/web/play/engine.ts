import * as harness from '../../api/harness.ts';
import type { StepwiseRun } from '../../harness/cluster/replay.ts';
import type { Schedule, ScheduleStep } from '../../harness/cluster/schedule.ts';
import { isEqual } from '../../harness/kernel/plain.ts';
import { randomFor } from '../../harness/kernel/random.ts';
import { hasFailed } from '../../harness/cluster/simulation.ts';
import { playRandomSteps, openManualRun, playManualRun } from '../../harness/protocol/manual-run.ts';
import type { LoadedModule } from '../../harness/protocol/node-factory.ts';
import { nodeFactoryOf } from '../../harness/protocol/registry.ts';
import type { RunSetup } from '../../harness/protocol/stage.ts';
import { compareWithReference } from '../../harness/localize/cause/compare-with-reference.ts';
import { findCause } from '../../harness/localize/cause/find-cause.ts';
import { repeatRun } from '../../harness/localize/cause/repeat-run.ts';
import type { Cause } from '../../harness/suite/outcome.ts';
import { createTrialHost, RealmCodeHost } from '../../harness/suite/realm-code-host.ts';
import type { EngineSetup } from '../../play/play-setup.ts';
import { positionOf, type PlayPosition } from '../../play/position.ts';
import '../../protocols/index.ts';

/** Functions that evaluate the learner's files, by task id. */
type LearnerModules = Readonly<Record<string, (harness: object) => LoadedModule>>;

export interface EngineRequest {
  /** The cluster's settings. Defaults to the protocol's. */
  readonly stage?: RunSetup | undefined;
  readonly schedule: Schedule;
  /** Taken after the schedule. */
  readonly randomSteps?: { readonly steps: number; readonly seed: number };
  /**
   * Compare with the reference solution instead of returning the run's state. For a failed run, find the faulty call.
   */
  readonly isComparison?: true;
}

/**
 * A message from the worker. `begins` announces a step, so that the page can identify a step that hangs. `position`,
 * `fault` and `cause` are final results.
 */
export type EngineMessage =
  | 'heartbeat'
  | { readonly begins: ScheduleStep; readonly stepIndex: number }
  | { readonly position: PlayPosition }
  | { readonly fault: string }
  | { readonly cause: Cause | null | undefined };

/** Entry point of the web worker, which runs each schedule from the page on the learner's code. */
export function start(
  { task, part, exports }: EngineSetup,
  learnerModules: LearnerModules,
  references: Readonly<Record<string, LoadedModule>>,
): void {
  // Turns an error during evaluation into a rejection, as an import would.
  const load = (id: string): Promise<LoadedModule> =>
    Promise.resolve().then(() => learnerModules[id]?.(harness) ?? references[id] ?? {});
  const earlierTasks = Object.keys(learnerModules).filter((id) => id !== task);
  const submission = {
    task,
    part,
    exports,
    submissionFile: '',
    submission: () => load(task),
    own: Object.fromEntries(earlierTasks.map((id) => [id, { file: '', load: () => load(id) }])),
    references: Object.fromEntries(
      Object.entries(references).map(([id, reference]) => [id, () => Promise.resolve(reference)]),
    ),
  };
  // A code host loads the learner's modules and creates nodes from them. It can hold several instances of a module;
  // this worker uses only instance 0.
  const host = new RealmCodeHost(submission);
  const comparisonHost = createTrialHost(submission);
  const send = (message: EngineMessage): void => postMessage(message);
  // Kept between requests.
  let currentRun: StepwiseRun | undefined;
  let currentStage: RunSetup | undefined;

  /** Returns the call that differs from the reference: null if none does, undefined if unknown. */
  const findDifference = async (
    { schedule, stage }: EngineRequest,
    isFailed: boolean,
  ): Promise<Cause | null | undefined> => {
    if (!comparisonHost || (await comparisonHost.load(0))) return undefined;
    const rerun = repeatRun(async (open) => {
      send('heartbeat');
      return (await playManualRun(part, schedule, open, stage)).run;
    });
    return isFailed
      ? (await findCause(comparisonHost, rerun, { functionGroups: nodeFactoryOf(part).together }))?.cause
      : compareWithReference(comparisonHost, rerun);
  };

  const handleRequest = async (request: EngineRequest): Promise<void> => {
    const { schedule, stage, randomSteps } = request;
    send('heartbeat');
    if (request.isComparison)
      return send({ cause: await findDifference(request, currentRun !== undefined && hasFailed(currentRun.run)) });
    const fault = await host.load(0);
    if (fault) return send({ fault: fault.summary });
    if (!isEqual(stage ?? null, currentStage ?? null)) {
      currentRun?.close();
      currentRun = undefined;
      currentStage = stage;
    }
    const executedSteps = currentRun?.run.schedule ?? [];
    const divergence = executedSteps.findIndex((step, index) => !isEqual(step, schedule[index]));
    // Restart the cluster only if the schedule doesn't extend the current run.
    if (!currentRun || divergence >= 0) {
      currentRun?.close();
      currentRun = await openManualRun(part, (init) => host.openNode(0, init), stage);
    }
    const run = currentRun;
    for (let index = run.run.schedule.length; index < schedule.length; index++) {
      // Replayed steps are known to terminate, so an occasional heartbeat is enough.
      if (index >= divergence) send({ begins: schedule[index] as ScheduleStep, stepIndex: index });
      else if (index % 100 === 0) send('heartbeat');
      await run.play(schedule.slice(index, index + 1));
    }
    if (randomSteps)
      await playRandomSteps(run, randomFor(randomSteps.seed, 'goes on by itself'), randomSteps.steps, (step, index) =>
        send({ begins: step, stepIndex: schedule.length + index }),
      );
    send({ position: positionOf(run) });
  };
  self.addEventListener('message', ({ data }: MessageEvent<EngineRequest>) => void handleRequest(data));
}
