import type { Schedule } from '../../../harness/cluster/schedule.ts';
import type { ActiveStep, CallPath } from '../../../explain/recorder/call-path.ts';
import type { StepRange } from '../../../explain/diagram/diagram.ts';
import type { NodeId } from '../../../harness/node/node.ts';
import type { Cause } from '../../../explain/findings.ts';
import type { Workload } from '../../../learning/play/autopilot.ts';
import {
  LiveRun,
  type InspectedObject,
  type Inspection,
  type LiveRunSetup,
  type RunUpdate,
} from '../../../learning/play/live-run.ts';
import type { Action } from '../../../learning/play/offered-actions.ts';
import type { PlayCode, RunToRecord } from '../../../learning/play/play-code.ts';
import { matchNodeBuiltIns } from '../features/match-node.ts';
import type { MissingFeature } from '../features/browser-support.ts';

export type EngineCommand =
  | { readonly do: 'update' }
  | { readonly do: 'advance'; readonly untilMs: number | undefined }
  | { readonly do: 'act'; readonly action: Action; readonly atMs: number }
  | { readonly do: 'inspect'; readonly object: InspectedObject }
  | { readonly do: 'compare' }
  | { readonly do: 'label'; readonly steps: Schedule };

/** The result of each command. */
export interface EngineResults {
  readonly update: RunUpdate;
  readonly advance: RunUpdate;
  /** Undefined if the action had no effect. */
  readonly act: RunUpdate | undefined;
  readonly inspect: Inspection;
  /** The call that differs from the reference: null if none does, undefined if that is unknown. */
  readonly compare: Cause | null | undefined;
  /** The buttons that take the steps, such as `S2: Crash`. */
  readonly label: readonly string[];
}

export type EngineRequest = CommandRequest | RecordingRequest;

/** Asks for the path of `steps`, or else for all active steps. It needs a run of its own, and leaves the worker's alone. */
interface RecordingRequest {
  readonly record: RunToRecord;
  readonly steps?: StepRange;
}

interface CommandRequest {
  /** If set, a new run replaces the worker's. Otherwise its run goes on, so that no step is taken twice. */
  readonly setup?: LiveRunSetup;
  /** The recorded steps to take before the command. */
  readonly replay: Schedule;
  readonly workload: Workload;
  readonly command: EngineCommand;
}

/** A step that has begun, and may hang. `index` is its place in the schedule. */
export interface StartedStep {
  readonly index: number;
  readonly node: NodeId | undefined;
}

/** A message from the worker. `result` and `loadError` end a request. */
export type EngineMessage =
  | 'heartbeat'
  | { readonly started: StartedStep }
  | { readonly result: EngineResults[keyof EngineResults] | CallPath | readonly ActiveStep[] }
  | { readonly loadError: string }
  | { readonly missingFeature: MissingFeature }
  | { readonly internalError: string };

/** Runs in a web worker, and answers the page's requests with a cluster of this code. */
export function serveEngine(part: string, code: PlayCode): void {
  const send = (message: EngineMessage): void => postMessage(message);
  matchNodeBuiltIns((name) => send({ missingFeature: { name } }));
  let current: { readonly run: LiveRun; readonly setup: LiveRunSetup } | undefined;

  const handle = async (request: EngineRequest): Promise<void> => {
    send('heartbeat');
    if ('record' in request) {
      const { record, steps } = request;
      const onStep = (): void => send('heartbeat');
      return send({
        result: await (steps ? code.findPath(record, steps, onStep) : code.findActiveSteps(record, onStep)),
      });
    }
    const { setup, replay, workload, command } = request;
    const loadError = await code.load();
    if (loadError !== undefined) return send({ loadError });
    if (setup) {
      current?.run.close();
      const { open } = code;
      const run = await LiveRun.open(
        { part, open, takeCalls: () => code.takeCalls(), onStep: (index, node) => send({ started: { index, node } }) },
        setup,
      );
      current = { run, setup };
    }
    if (!current) throw new Error('No run is open.');
    const { run } = current;
    await run.replay(replay);
    switch (command.do) {
      case 'inspect':
        return send({ result: run.inspect(command.object) });
      case 'compare':
        return send({
          result: await code.findDifference(run.schedule, current.setup.runSetup, run.hasFailed, () =>
            send('heartbeat'),
          ),
        });
      case 'label':
        return send({ result: await labelSteps(run, command.steps) });
      case 'advance':
        await run.advance(workload, command.untilMs);
        break;
      case 'act':
        if (!(await run.act(command.action, command.atMs))) return send({ result: undefined });
        break;
      case 'update':
    }
    send({ result: run.takeUpdate(workload) });
  };
  self.addEventListener('message', ({ data }: MessageEvent<EngineRequest>) => {
    handle(data).catch((error: unknown) => send({ internalError: String(error) }));
  });
}

async function labelSteps(run: LiveRun, steps: Schedule): Promise<readonly string[]> {
  const labels: string[] = [];
  for (const step of steps) {
    const label = run.labelOf(step.choice);
    if (label !== undefined) labels.push(label);
    await run.replay([step]);
  }
  return labels;
}
