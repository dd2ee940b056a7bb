import type { Schedule, ScheduleStep } from '../../harness/cluster/schedule.ts';
import type { EngineRequest, EngineMessage } from './engine.ts';

/** After this time the user is warned about a step. The code may be in an infinite loop or paused in a debugger. */
const STEP_TIMEOUT_MS = 4000;

/**
 * The simulator's final response, which excludes heartbeats (`'heartbeat'`) and step announcements (`begins`). `stuck`
 * is the schedule up to an aborted step, and is empty if the learner's file hung while loading.
 */
export type EngineResult =
  | Exclude<EngineMessage, 'heartbeat' | { begins: ScheduleStep }>
  | { readonly stuck: Schedule };

/** Runs the simulator in a web worker, so that the learner's code can't freeze the page. */
export class EngineThread {
  readonly #scriptUrl: string;
  #worker: Worker | undefined;
  #abort: (() => void) | undefined;
  /** Called with the schedule up to a step that has timed out. The step keeps running and may still finish. */
  onTimeout: (steps: Schedule) => void = () => undefined;

  constructor(script: string) {
    this.#scriptUrl = URL.createObjectURL(new Blob([script], { type: 'text/javascript' }));
  }

  /** Terminates the worker if a step has timed out. Returns whether it did. */
  abortIfHung(): boolean {
    const terminate = this.#abort;
    this.#abort = undefined;
    terminate?.();
    return terminate !== undefined;
  }

  /** Sends a request to the worker. Only one may be outstanding. */
  play(request: EngineRequest): Promise<EngineResult> {
    const worker = (this.#worker ??= new Worker(this.#scriptUrl));
    return new Promise((resolve, reject) => {
      let startedCount = 0;
      // Random steps are appended as the worker reports them.
      const steps = [...request.schedule];
      let timer = 0;
      const terminate = (): void => {
        worker.terminate();
        this.#worker = undefined;
      };
      const cancelTimer = (): void => {
        window.clearTimeout(timer);
        this.#abort = undefined;
      };
      const restartTimer = (): void => {
        cancelTimer();
        timer = window.setTimeout(() => {
          const stuck = steps.slice(0, startedCount);
          this.#abort = () => {
            terminate();
            resolve({ stuck });
          };
          // A comparison with the reference solution is optional, so abort it without involving the user.
          if (request.isComparison) this.abortIfHung();
          else this.onTimeout(stuck);
        }, STEP_TIMEOUT_MS);
      };
      // The timeout starts with the worker's first message, so that a slow startup isn't blamed on the learner's code.
      worker.onmessage = ({ data }: MessageEvent<EngineMessage>) => {
        restartTimer();
        if (data === 'heartbeat') return;
        if ('begins' in data) {
          steps[data.stepIndex] = data.begins;
          startedCount = data.stepIndex + 1;
          return;
        }
        cancelTimer();
        resolve(data);
      };
      worker.onerror = ({ message }) => {
        cancelTimer();
        terminate();
        reject(new Error(message));
      };
      worker.postMessage(request);
    });
  }
}
