import type { StepRange } from '../../../../explain/diagram/diagram.ts';
import type { ActiveStep, CallPath } from '../../../../explain/recorder/call-path.ts';
import type { Failure } from '../../../../explain/failure.ts';
import { playableTasks } from '../../../../protocols/index.ts';
import type { Task } from '../../../../grading/results/model.ts';
import { CodeRecorder, type CodeSource } from '../../play/code-recorder.ts';
import { EngineThread } from '../../play/engine-thread.ts';
import type { Book, Sources } from '../book.ts';
import { engineScriptFor, compileLearnerCode } from './engine-script.ts';

/** Finds the paths of a failing run's events. A result has those of its story; the others need a replay. */
export class FailurePaths implements CodeSource {
  readonly #failure: Failure | undefined;
  readonly #startRecorder: () => Promise<CodeRecorder | undefined>;
  #recorder: Promise<CodeRecorder | undefined> | undefined;

  constructor(book: Book, task: Task, sources: Sources, failure: Failure | undefined) {
    this.#failure = failure;
    this.#startRecorder = async () => {
      if (!playableTasks().includes(task.id)) return undefined;
      const code = await compileLearnerCode(book, task, sources);
      // In a grading, the reference stands in for no function of the file.
      if ('message' in code) return undefined;
      return new CodeRecorder(new EngineThread(await engineScriptFor(task, { ...code, standIns: [] })));
    };
  }

  async pathOf(steps: StepRange): Promise<CallPath | undefined> {
    const { path, playable } = this.#failure ?? {};
    const [stored, another] = (path?.calls ?? []).filter(
      ({ number, steps: [first, last] = [0, Infinity] }) =>
        number === steps.event && last >= steps.first && first <= steps.last,
    );
    // A stored path may go on in a later row.
    const [first = 0, last = Infinity] = stored?.steps ?? [];
    if (stored && !another && steps.first <= first && last <= steps.last) return stored;
    return playable && (await this.#openRecorder())?.pathOf(playable, steps);
  }

  async activeSteps(): Promise<readonly ActiveStep[] | undefined> {
    const { playable } = this.#failure ?? {};
    return playable && (await this.#openRecorder())?.activeSteps(playable);
  }

  #openRecorder(): Promise<CodeRecorder | undefined> {
    return (this.#recorder ??= this.#startRecorder());
  }

  close(): void {
    void this.#recorder?.then(
      (recorder) => recorder?.close(),
      () => undefined,
    );
  }
}
