import type { PathView } from '../../../report/views/path-view.ts';

export interface ExcerptNote {
  readonly line: number;
  /** Says when this line and the following ones ran. It is empty if the note above, or the title bar, says so. */
  readonly caption: string;
  readonly values: string;
}

/** Lists an excerpt's notes in the order of the source. The title bar names the call of an excerpt that has only one. */
export function excerptNotes(parts: readonly PathView[]): readonly ExcerptNote[] {
  const noted = parts
    .flatMap((part) => part.rows.filter(({ untimedNote }) => untimedNote !== '').map((row) => ({ part, row })))
    .sort((a, b) => a.row.lastLine - b.row.lastLine);
  return noted.map(({ part, row }, i) => {
    const above = noted[i - 1]?.part === part ? noted[i - 1]?.row : undefined;
    const title = parts.length > 1 && !above ? part.title : '';
    const moment = row.moment === (above ?? part).moment ? '' : row.moment;
    const caption = title && moment ? `${title} (${moment})` : title || moment;
    return { line: row.lastLine, caption, values: row.untimedNote };
  });
}
