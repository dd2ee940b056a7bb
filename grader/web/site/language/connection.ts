import { wrap, type Remote } from 'comlink';
import { assetUrl } from '../assets.ts';
import { LANGUAGE_WORKER } from './asset-names.ts';
import type { LanguageWorker } from './worker.ts';

/** An answer takes about a second at most, unless the code has types that the compiler never finishes with. */
const ANSWER_TIMEOUT_MS = 10_000;

/** One language worker. When it fails or is closed, all its calls reject. */
class Connection {
  readonly #worker = new Worker(assetUrl(LANGUAGE_WORKER), { type: 'module' });
  readonly #remote = wrap<LanguageWorker>(this.#worker);
  readonly #rejections = new Set<(error: Error) => void>();
  #loading: Promise<void> | undefined;
  isClosed = false;

  constructor() {
    this.#worker.addEventListener('error', () => this.close());
  }

  /** Waits for the download, however long it takes. A worker remembers a failed import, so a failure closes it. */
  load(): Promise<void> {
    return (this.#loading ??= this.#untilClosed(this.#remote.load()).catch((error: unknown) => {
      this.close();
      throw error;
    }));
  }

  /** Closes the worker if it takes too long. */
  async ask<T>(question: (worker: Remote<LanguageWorker>) => Promise<T>): Promise<T> {
    const timer = setTimeout(() => this.close(), ANSWER_TIMEOUT_MS);
    try {
      return await this.#untilClosed(question(this.#remote));
    } finally {
      clearTimeout(timer);
    }
  }

  close(): void {
    this.isClosed = true;
    this.#worker.terminate();
    for (const reject of this.#rejections) reject(new Error('The language worker has stopped.'));
  }

  #untilClosed<T>(answer: Promise<T>): Promise<T> {
    return new Promise((resolve, reject) => {
      this.#rejections.add(reject);
      void answer.then(resolve, reject).finally(() => this.#rejections.delete(reject));
      if (this.isClosed) this.close();
    });
  }
}

let shared: Connection | undefined;

/** Asks the page's worker once TypeScript has loaded. Starts a new worker if the last one has stopped. */
export async function askWorker<T>(question: (worker: Remote<LanguageWorker>) => Promise<T>): Promise<T> {
  if (!shared || shared.isClosed) shared = new Connection();
  const connection = shared;
  await connection.load();
  return connection.ask(question);
}

/** Asks a worker of its own, which doesn't load TypeScript and so can't be held up by it. */
export async function askSpareWorker<T>(question: (worker: Remote<LanguageWorker>) => Promise<T>): Promise<T> {
  const connection = new Connection();
  try {
    return await connection.ask(question);
  } finally {
    connection.close();
  }
}
