import type { StepRange } from '../../../explain/diagram/diagram.ts';
import type { ActiveStep, CallPath } from '../../../explain/recorder/call-path.ts';
import type { RunToRecord } from '../../../learning/play/play-code.ts';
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
    return this.#pathEngine.sendOptional({ record: run, steps });
  }

  activeSteps(run: RunToRecord): Promise<readonly ActiveStep[] | undefined> {
    return this.#stepsEngine.sendOptional({ record: run });
  }

  close(): void {
    this.#pathEngine.close();
    this.#stepsEngine.close();
  }
}
