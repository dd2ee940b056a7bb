import type { OriginView } from '../../../../learning/report/views/origin-view.ts';
import type { PathView } from '../../../../learning/report/views/path-view.ts';

export interface ExcerptNote {
  readonly line: number;
  /** Names a further listing at its first note, or says when the function continued. Often empty. */
  readonly caption: string;
  readonly values: string;
  readonly origins: readonly OriginView[];
}

/** Lists the notes of an excerpt's listings. The title bar names the first of those. */
export function excerptNotes(listings: readonly PathView[]): readonly ExcerptNote[] {
  return listings.flatMap(({ title, rows }, position) => {
    const noted = rows.filter(({ note, origins }) => note !== '' || origins.length > 0);
    return noted.map(({ lastLine, note, origins, resumption }, i) => {
      const parts = [position > 0 && i === 0 && title, resumption !== noted[i - 1]?.resumption && resumption];
      return { line: lastLine, caption: parts.filter(Boolean).join('; '), values: note, origins };
    });
  });
}
