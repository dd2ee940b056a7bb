import type { CallPath } from '../../../harness/localize/path/call-path.ts';
import type { Failure } from '../../../harness/suite/outcome.ts';
import { playableTasks } from '../../../protocols/index.ts';
import type { Task } from '../../../results/model.ts';
import { EngineThread } from '../../play/engine-thread.ts';
import { requestPath } from '../../play/request-path.ts';
import type { Book, Sources } from '../book.ts';
import { engineScriptFor } from './engine-script.ts';
import { compileLearnerCode } from './learner-scripts.ts';

/** Finds the paths of a failing run's events. A result has those of its story; the others need a replay. */
export class FailurePaths {
  readonly #failure: Failure | undefined;
  readonly #startEngine: () => Promise<EngineThread | undefined>;
  #engine: Promise<EngineThread | undefined> | undefined;

  constructor(book: Book, task: Task, sources: Sources, failure: Failure | undefined) {
    this.#failure = failure;
    this.#startEngine = async () => {
      if (!playableTasks().includes(task.id)) return undefined;
      const code = await compileLearnerCode(book, task, sources);
      // In a grading, the reference stands in for no function of the file.
      return 'message' in code ? undefined : new EngineThread(await engineScriptFor(task, { ...code, standIns: [] }));
    };
  }

  async find(event: number): Promise<CallPath | undefined> {
    const { path, playable } = this.#failure ?? {};
    const stored = path?.calls.find(({ number }) => number === event);
    if (stored || !playable) return stored;
    const engine = await (this.#engine ??= this.#startEngine());
    return engine && requestPath(engine, { ...playable, event });
  }

  close(): void {
    void this.#engine?.then(
      (engine) => engine?.close(),
      () => undefined,
    );
  }
}
