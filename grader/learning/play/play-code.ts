import * as harness from '../../api/harness.ts';
import { connectRecorder } from '../../explain/recorder/path-recorder.ts';
import type { OpenNode } from '../../harness/cluster/hosted-node.ts';
import type { Schedule } from '../../harness/cluster/schedule.ts';
import type { StepRange } from '../../explain/diagram/diagram.ts';
import { compareWithReference } from '../../explain/cause/compare-with-reference.ts';
import { findCause } from '../../explain/cause/find-cause.ts';
import { repeatRun } from '../../explain/cause/repeat-run.ts';
import { playManualRun } from '../../harness/protocol/manual-run.ts';
import type { LoadedModule } from '../../harness/protocol/node-factory.ts';
import { nodeFactoryOf } from '../../protocols/index.ts';
import type { RunSetup } from '../../harness/protocol/run-setup.ts';
import type { Cause } from '../../explain/findings.ts';
import { createTrialHost, RealmCodeHost, type Submission } from '../../harness/suite/realm-code-host.ts';
import { StandInCodeHost } from '../../harness/suite/stand-in-code-host.ts';
import type { ActiveStep, CallPath } from '../../explain/recorder/call-path.ts';
import { pathIn, RecordedCase } from '../../explain/recorder/recorded-case.ts';
import { MonitoredCodeHost } from '../../harness/suite/monitored-code-host.ts';
import { RECORDABLE_MODULE, type EngineSetup } from './play-setup.ts';

/** Functions that evaluate the learner's files, by task id. */
export type LearnerModules = Readonly<Record<string, (harness: object) => LoadedModule>>;

export interface RunToRecord {
  readonly runSetup?: RunSetup | undefined;
  readonly schedule: Schedule;
}

/** The code that the nodes of a played cluster run. */
export interface PlayCode {
  /** Evaluates the files. Returns why that failed, if it did. */
  load(): Promise<string | undefined>;
  readonly open: OpenNode;
  /**
   * Returns the learner's own exported functions (never the reference's) that nodes have called since the last call of
   * this method, in order of first call.
   */
  takeCalls(): readonly string[];
  /**
   * Returns the call that differs from the reference: the faulty one in a failed run, or else one of the last step.
   * Returns null if none differs, and undefined if that is unknown. `onRun` is called before each rerun.
   */
  findDifference(
    schedule: Schedule,
    runSetup: RunSetup | undefined,
    isFailed: boolean,
    onRun: () => void,
  ): Promise<Cause | null | undefined>;
  /** Replays a run to record what the learner's code does in some steps. `onStep` is called after each step. */
  findPath(run: RunToRecord, steps: StepRange, onStep: () => void): Promise<CallPath | undefined>;
  /** Replays a run to list the steps in which the learner's code runs. Unlike `takeCalls`, it sees a call continue. */
  findActiveSteps(run: RunToRecord, onStep: () => void): Promise<readonly ActiveStep[] | undefined>;
}

export function createPlayCode(
  setup: EngineSetup,
  { [RECORDABLE_MODULE]: recordable, ...learnerModules }: LearnerModules,
  references: Readonly<Record<string, LoadedModule>>,
): PlayCode {
  const { task, part, exports, standIns = [], outline } = setup;
  const submission = submissionOf(setup, learnerModules, references);
  const own = standIns.length > 0 ? exports.filter((name) => !standIns.includes(name)) : undefined;
  // Only a trial records calls, so the learner's file runs in one even if it needs no stand-ins.
  const recordingHost =
    task in learnerModules && task in references
      ? new StandInCodeHost(new RealmCodeHost({ ...submission, isOnTrial: true }), own)
      : undefined;
  const host = recordingHost ?? new RealmCodeHost(submission);
  // A separate evaluation of the files, so that reruns don't disturb the played cluster.
  const trialHost = createTrialHost(submission);
  const comparisonHost = trialHost && new StandInCodeHost(trialHost, own);
  const record = async ({ runSetup, schedule }: RunToRecord, onStep: () => void): Promise<RecordedCase | undefined> => {
    if (!recordable || !outline) return undefined;
    const instrumented = submissionOf(setup, { ...learnerModules, [task]: recordable }, references);
    const pathHost = new RealmCodeHost({ ...instrumented, connectRecorder, isOnTrial: own !== undefined });
    const rerun = repeatRun(async (open) => (await playManualRun(part, schedule, open, runSetup)).run);
    const nodeHost = new MonitoredCodeHost(own ? new StandInCodeHost(pathHost, own) : pathHost, onStep);
    return RecordedCase.open({ host: pathHost, ...outline }, () => rerun(nodeHost), false);
  };
  return {
    load: async () => (await host.load(0))?.summary,
    open: (init) => host.openNode(0, init),
    takeCalls: () => {
      const called = [...(recordingHost?.called ?? [])];
      recordingHost?.called.clear();
      return called.filter((name) => !standIns.includes(name));
    },
    findPath: async (run, steps, onStep) => {
      const recorded = await record(run, onStep);
      return recorded && pathIn(recorded, steps);
    },
    findActiveSteps: async (run, onStep) => (await record(run, onStep))?.activeSteps(),
    findDifference: async (schedule, runSetup, isFailed, onRun) => {
      if (!comparisonHost || (await comparisonHost.load(0))) return undefined;
      const rerun = repeatRun(async (open) => {
        onRun();
        return (await playManualRun(part, schedule, open, runSetup)).run;
      });
      const cause = isFailed
        ? (await findCause(comparisonHost, rerun, { functionGroups: nodeFactoryOf(part).together }))?.cause
        : await compareWithReference(comparisonHost, rerun);
      return cause && standIns.includes(cause.function) ? undefined : cause;
    },
  };
}

function submissionOf(
  { task, part, exports }: EngineSetup,
  learnerModules: LearnerModules,
  references: Readonly<Record<string, LoadedModule>>,
): Submission {
  // Turns an error during evaluation into a rejection, as an import would.
  const load = (id: string): Promise<LoadedModule> =>
    Promise.resolve().then(() => learnerModules[id]?.(harness) ?? references[id] ?? {});
  const earlierTasks = Object.keys(learnerModules).filter((id) => id !== task);
  return {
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
}
