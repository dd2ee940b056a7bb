import type { Remote } from 'comlink';
import { assetUrl } from '../assets.ts';
import { ReplaceableWorker } from '../replaceable-worker.ts';
import { LANGUAGE_WORKER } from './language-data.ts';
import type { LanguageWorker } from './worker.ts';

type Question<T> = (worker: Remote<LanguageWorker>) => Promise<T>;

function languageWorker(load: Question<void>): ReplaceableWorker<LanguageWorker> {
  return new ReplaceableWorker({
    name: 'type checker',
    create: () => new Worker(assetUrl(LANGUAGE_WORKER), { type: 'module' }),
    load,
  });
}

const shared = languageWorker((worker) => worker.load());

/** Lets the worker give up on questions about other texts. */
export function setEditorSource(source: string): void {
  shared.setCurrentSources([source]);
}

/** Asks the page's worker about `source`, once TypeScript has loaded. Without a source, it never gives up. */
export function askWorker<T>(source: string | undefined, question: Question<T>): Promise<T> {
  return shared.ask(source, question);
}

/** Asks a worker of its own, which doesn't load TypeScript and so can't be held up by it. */
export function askSpareWorker<T>(question: Question<T>): Promise<T> {
  const spare = languageWorker(() => Promise.resolve());
  return spare.ask(undefined, question).finally(() => spare.restart());
}
