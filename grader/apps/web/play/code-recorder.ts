import type { StepRange } from '../../../explain/diagram/row-steps.ts';
import type { ActiveStep, CallPath } from '../../../explain/recorder/call-path.ts';
import type { RunToRecord } from '../../../learning/play/play-code.ts';
import type { EngineRequest } from './engine.ts';
import type { EngineThread } from './engine-thread.ts';

/** What the learner's code did in a run. A result is undefined if it can't be recorded. */
export interface CodeSource {
  pathOf(steps: StepRange): Promise<CallPath | undefined>;
  activeSteps(): Promise<readonly ActiveStep[] | undefined>;
}

/** Replays runs in workers of its own. A later request of the same kind, or a hang, ends a request without a result. */
export class CodeRecorder {
  readonly #pathEngine: EngineThread;
  readonly #stepsEngine: EngineThread;

  /** It takes over `engine`. */
  constructor(engine: EngineThread) {
    this.#pathEngine = engine;
    this.#stepsEngine = engine.fork();
  }

  pathOf(run: RunToRecord, steps: StepRange): Promise<CallPath | undefined> {
    return request<CallPath>(this.#pathEngine, { record: run, steps });
  }

  activeSteps(run: RunToRecord): Promise<readonly ActiveStep[] | undefined> {
    return request<readonly ActiveStep[]>(this.#stepsEngine, { record: run });
  }

  close(): void {
    this.#pathEngine.close();
    this.#stepsEngine.close();
  }
}

async function request<Result>(engine: EngineThread, message: EngineRequest): Promise<Result | undefined> {
  engine.abortIfBusy();
  const response = await engine.send(message, () => engine.abort()).catch(() => ({ aborted: undefined }));
  return 'result' in response ? (response.result as Result | undefined) : undefined;
}
