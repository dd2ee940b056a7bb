import { taskFolder } from '../../../grading/workbook/task-folders.ts';
import type { Book } from './book.ts';

/**
 * Every script is directly in `assets/<version>/`. A page therefore never mixes the files of two deployments, and the
 * site works under any path.
 */
export function assetUrl(name: string): URL {
  return new URL(name, import.meta.url);
}

/** Resolves a path against the site's root. */
export function siteUrl(path = ''): URL {
  return assetUrl(`../../${path}`);
}

export function taskPageUrl(id: string): URL {
  return siteUrl(`${taskFolder(id)}/`);
}

/** Fetches a generated file. Throws an error that can be shown to the learner. */
export async function fetchAsset(name: string): Promise<Response> {
  const response = await fetch(assetUrl(name)).catch(() => undefined);
  return response?.ok ? response : failToLoad(name);
}

export async function fetchJson<T>(name: string): Promise<T> {
  return (await (await fetchAsset(name)).json().catch(() => failToLoad(name))) as T;
}

/** Fetches the text of a file that `apps/web/build/site/pack-asset.ts` has compressed. */
export async function fetchPacked(name: string): Promise<string> {
  const { body } = await fetchAsset(name);
  return new Response(body?.pipeThrough(new DecompressionStream('deflate-raw'))).text().catch(() => failToLoad(name));
}

export async function fetchPackedJson<T>(name: string): Promise<T> {
  return JSON.parse(await fetchPacked(name)) as T;
}

/** A host may also answer with a page of its own, such as a login form. */
function failToLoad(name: string): never {
  throw new Error(describeLoadFailure(name));
}

let book: Promise<Book> | undefined;

export function loadBook(): Promise<Book> {
  return (book ??= fetchJson<Book>('book.json'));
}

export const RELOAD_ADVICE = 'Check your connection, then reload the page.';
export const WORK_IS_SAFE = 'Your saved work is not affected.';

/** The advice for a pane of a task's page, which has a button to try again. */
export const PANE_ADVICE = `Check your connection. ${WORK_IS_SAFE}`;

/** `subject` begins the sentence, as in `The search`. */
export function describeLoadFailure(subject: string, advice = RELOAD_ADVICE): string {
  return `${subject} could not be loaded. ${advice}`.trimEnd();
}
