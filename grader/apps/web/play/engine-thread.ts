import { missingFeatureError, checkBrowser, type MissingFeatureError } from '../features/browser-support.ts';
import type { EngineMessage, EngineRequest, StartedStep } from './engine.ts';
import { blobUrlOf } from './script-url.ts';

/** After this time the user is warned about a step. The code may be in an infinite loop or paused in a debugger. */
const STEP_TIMEOUT_MS = 4000;

/** `aborted` has the step that hung, or nothing if the learner's file hung while loading. */
export type EngineResponse =
  | Extract<EngineMessage, { result: unknown } | { loadError: string }>
  | { readonly browserError: MissingFeatureError }
  | { readonly aborted: StartedStep | undefined };

/** Runs the simulator in a web worker, so that the learner's code can't freeze the page. */
export class EngineThread {
  readonly #script: string;
  readonly #scriptUrl: string;
  #worker: Worker | undefined;
  /** Ends the outstanding request. */
  #cancel: (() => void) | undefined;

  constructor(script: string) {
    this.#script = script;
    this.#scriptUrl = blobUrlOf(script);
  }

  /** Returns another thread with the same code. It starts with its first request. */
  fork(): EngineThread {
    return new EngineThread(this.#script);
  }

  /** Terminates the worker, which loses its run. The next request starts a new one. */
  abort(): void {
    this.#worker?.terminate();
    this.#worker = undefined;
    this.#cancel?.();
  }

  /** Sends a request whose result is optional. A later one, a hang or an error ends it without a result. */
  async sendOptional<Result>(request: EngineRequest): Promise<Result | undefined> {
    if (this.#cancel) this.abort();
    const response = await this.send(request, () => this.abort()).catch(() => ({ aborted: undefined }));
    return 'result' in response ? (response.result as Result) : undefined;
  }

  close(): void {
    this.abort();
    URL.revokeObjectURL(this.#scriptUrl);
  }

  /**
   * Sends a request to the worker. Only one may be outstanding. `onTimeout` is called if a step takes too long; the step
   * keeps running and may still finish.
   */
  send(request: EngineRequest, onTimeout: (step: StartedStep | undefined) => void): Promise<EngineResponse> {
    const browserError = checkBrowser();
    if (browserError) return Promise.resolve({ browserError });
    const worker = (this.#worker ??= new Worker(this.#scriptUrl));
    return new Promise((resolve, reject) => {
      let step: StartedStep | undefined;
      let timer = 0;
      const end = (settle: () => void): void => {
        window.clearTimeout(timer);
        this.#cancel = undefined;
        settle();
      };
      const fail = (message: string): void => {
        end(() => reject(new Error(message)));
        this.abort();
      };
      this.#cancel = () => end(() => resolve({ aborted: step }));
      // The timeout starts with the worker's first message, so that a slow startup isn't blamed on the learner's code.
      worker.onmessage = ({ data }: MessageEvent<EngineMessage>) => {
        window.clearTimeout(timer);
        timer = window.setTimeout(() => onTimeout(step), STEP_TIMEOUT_MS);
        if (data === 'heartbeat') return;
        if ('started' in data) step = data.started;
        else if ('internalError' in data) fail(data.internalError);
        else if ('missingFeature' in data) {
          end(() => resolve({ browserError: missingFeatureError(data.missingFeature) }));
          // The code may have caught the error, so its run must not go on.
          this.abort();
        } else end(() => resolve(data));
      };
      worker.onerror = ({ message }) => fail(message);
      worker.postMessage(request);
    });
  }
}
