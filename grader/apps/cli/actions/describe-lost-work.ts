import { escapeText } from '../../../base/text/escape.ts';
import { plural } from '../../../base/text/plural.ts';

const FILES_MAX = 10;

/** Explains why a hand-out or site was not built again. `name` is its folder, as the user wrote it. */
export function describeLostWork(
  name: string,
  { edited, added = [] }: { readonly edited: readonly string[]; readonly added?: readonly string[] },
): string {
  const lines = [...edited.map((path) => `${path} was edited`), ...added.map((path) => `${path} was added`)];
  return [
    `Nothing was written, because building ${name} again would lose work:`,
    ...lines.slice(0, FILES_MAX).map((line) => `  ${escapeText(line)}`),
    ...(lines.length > FILES_MAX ? [`  and ${plural(lines.length - FILES_MAX, 'other file')}`] : []),
    `Move or delete ${lines.length === 1 ? 'that file' : 'those files'} and run the command again, or choose a new folder.`,
    ...(edited.length > 0 ? ['To change a page for every build, edit it in this workbook.'] : []),
  ].join('\n');
}
