import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { linkFrom, parseLink } from '../../../base/system/links.ts';
import type { SuggestedCommand } from '../views/next-view.ts';

/** Returns the report's link for an address that occurs in a workbook file, or null if it would lead nowhere. */
export type FileLinker = (address: string, file?: string) => string | null;

export interface LinkedCommand extends SuggestedCommand {
  /** Opens `page`. */
  readonly link: string | null;
}

/** `lessonPages` has the rendered page of each Markdown file. Any other file is linked in place. */
export function createFileLinker(root: string, report: string, lessonPages: ReadonlyMap<string, string>): FileLinker {
  return (address, file = '') => {
    const { path, fragment } = parseLink(address, file);
    const opened = join(root, lessonPages.get(path) ?? path);
    return existsSync(opened) ? linkFrom(report, opened) + fragment : null;
  };
}

export function withLinks<View extends { readonly commands: readonly SuggestedCommand[] }>(
  view: View,
  linkTo: FileLinker,
): View & { readonly commands: readonly LinkedCommand[] } {
  const commands = view.commands.map((one) => ({ ...one, link: one.page === undefined ? null : linkTo(one.page) }));
  return { ...view, commands };
}
