import type { JSX } from 'preact';
import { siteUrl } from '../assets.ts';
import { tasksOf, type Book } from '../book.ts';

/** Links to an elective's cluster, unless the site leaves that elective out. */
export function electiveLink(book: Book, id: string): JSX.Element | undefined {
  const task = tasksOf(book).find((one) => one.id === id);
  return task && <a href={siteUrl(`play/?task=${id}`).href}>Or try this in the elective “{task.manifest.title}”.</a>;
}
