import { wrap, type Remote } from 'comlink';
import { describeLoadFailure } from './assets.ts';

/** An answer usually takes a second at most. The limit doubles whenever it is reached, since the device may be slow. */
const FIRST_LIMIT_MS = 10_000;

export interface WorkerSettings<Api> {
  /** For error messages. */
  readonly name: string;
  readonly create: () => Worker;
  /** Prepares a new worker, however long that takes. */
  readonly load: (api: Remote<Api>) => Promise<void>;
}

interface Instance<Api> {
  readonly worker: Worker;
  readonly api: Remote<Api>;
  isLoaded: boolean;
}

interface Call<Api> {
  /** The learner's text that the call is about. A call without one never becomes outdated. */
  readonly source: string | undefined;
  /** Resolves to a function that delivers the answer. */
  readonly send: (api: Remote<Api>) => Promise<() => void>;
  readonly reject: (error: unknown) => void;
}

/**
 * A web worker that analyses a learner's text. Some texts keep a compiler busy for ever, which can't be told from a slow
 * device. So a call about a current text has no time limit, and the worker is replaced only when it is stuck on an
 * outdated one. The other calls are then repeated.
 */
export class ReplaceableWorker<Api> {
  readonly #settings: WorkerSettings<Api>;
  readonly #calls = new Set<Call<Api>>();
  #instance: Instance<Api> | undefined;
  #currentSources: readonly string[] | undefined;
  #limitMs = FIRST_LIMIT_MS;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #isOverdue = false;

  constructor(settings: WorkerSettings<Api>) {
    this.#settings = settings;
  }

  /** Starts a worker if none is running, and asks it once it has loaded. */
  ask<T>(source: string | undefined, question: (api: Remote<Api>) => Promise<T>): Promise<T> {
    return new Promise((resolve, reject) => {
      const send = (api: Remote<Api>): Promise<() => void> => question(api).then((answer) => () => resolve(answer));
      const call = { source, send, reject };
      this.#calls.add(call);
      if (!this.#instance) this.#start();
      else if (this.#instance.isLoaded) this.#send(this.#instance, call);
    });
  }

  /** Marks every other text as outdated. */
  setCurrentSources(sources: readonly string[]): void {
    this.#currentSources = sources;
    this.#replaceIfStuck();
  }

  /** Terminates the worker. Unanswered calls are repeated in a new one. */
  restart(): void {
    this.#instance?.worker.terminate();
    this.#instance = undefined;
    this.#clearTimer();
    if (this.#calls.size > 0) this.#start();
  }

  #start(): void {
    const { name, create, load } = this.#settings;
    const worker = create();
    const instance: Instance<Api> = { worker, api: wrap<Api>(worker), isLoaded: false };
    this.#instance = instance;
    // A worker remembers a failed import, so the next call needs a new one.
    const fail = (): void => {
      const message = instance.isLoaded
        ? `The ${name} crashed. Close other tabs, then try again.`
        : describeLoadFailure(`The ${name}`, 'Check your connection, then try again.');
      if (instance === this.#instance) this.#abandon([...this.#calls], message);
    };
    worker.addEventListener('error', fail);
    load(instance.api).then(() => {
      instance.isLoaded = true;
      if (instance === this.#instance) for (const call of this.#calls) this.#send(instance, call);
    }, fail);
  }

  #send(instance: Instance<Api>, call: Call<Api>): void {
    if (this.#timer === undefined) this.#startTimer();
    void call
      .send(instance.api)
      .catch((error: unknown) => () => call.reject(error))
      .then((settle) => {
        if (instance !== this.#instance) return;
        this.#calls.delete(call);
        this.#clearTimer();
        if (this.#calls.size > 0) this.#startTimer();
        settle();
      });
  }

  #startTimer(): void {
    this.#timer = setTimeout(() => {
      this.#isOverdue = true;
      this.#replaceIfStuck();
    }, this.#limitMs);
  }

  #clearTimer(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    this.#isOverdue = false;
  }

  #replaceIfStuck(): void {
    const outdated = [...this.#calls].filter(
      ({ source }) => source !== undefined && this.#currentSources?.includes(source) === false,
    );
    if (!this.#isOverdue || outdated.length === 0) return;
    this.#limitMs *= 2;
    this.#abandon(outdated, 'The code has changed in the meantime.');
  }

  #abandon(calls: readonly Call<Api>[], message: string): void {
    for (const call of calls) {
      this.#calls.delete(call);
      call.reject(new Error(message));
    }
    this.restart();
  }
}
