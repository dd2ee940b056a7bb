import type { StepwiseRun } from '../../harness/cluster/replay.ts';
import type { Schedule, ScheduleStep } from '../../harness/cluster/schedule.ts';
import { isEqual } from '../../harness/kernel/plain.ts';
import { randomFor } from '../../harness/kernel/random.ts';
import { hasFailed } from '../../harness/cluster/simulation.ts';
import { playRandomSteps, openManualRun } from '../../harness/protocol/manual-run.ts';
import type { LoadedModule } from '../../harness/protocol/node-factory.ts';
import type { RunSetup } from '../../harness/protocol/stage.ts';
import type { Cause } from '../../harness/suite/outcome.ts';
import { createPlayCode, type LearnerModules } from '../../play/play-code.ts';
import type { EngineSetup } from '../../play/play-setup.ts';
import { positionOf, type PlayPosition } from '../../play/position.ts';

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
  setup: EngineSetup,
  learnerModules: LearnerModules,
  references: Readonly<Record<string, LoadedModule>>,
): void {
  const code = createPlayCode(setup, learnerModules, references);
  const send = (message: EngineMessage): void => postMessage(message);
  // Kept between requests.
  let currentRun: StepwiseRun | undefined;
  let currentStage: RunSetup | undefined;

  const handleRequest = async (request: EngineRequest): Promise<void> => {
    const { schedule, stage, randomSteps } = request;
    send('heartbeat');
    if (request.isComparison) {
      const isFailed = currentRun !== undefined && hasFailed(currentRun.run);
      return send({ cause: await code.findDifference(schedule, stage, isFailed, () => send('heartbeat')) });
    }
    const fault = await code.load();
    if (fault !== undefined) return send({ fault });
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
      currentRun = await openManualRun(setup.part, code.open, stage);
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
