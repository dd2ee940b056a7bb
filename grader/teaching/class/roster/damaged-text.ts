import { escapeText } from '../../../base/text/escape.ts';
import { truncateText } from '../../../learning/report/formats/truncate.ts';
import { UsageError } from '../../../base/usage-error.ts';

/* Refuses a roster whose cells aren't what their author typed. */

/** No name has a control character, or the character that stands for an invalid byte. */
const INVALID = /\uFFFD|[^\P{Cc}\t\n\v]/u;
/** The characters that follow the first one when a letter's UTF-8 is taken for Windows-1252. */
const CONTINUATION = '[\x80-\xBF€‚ƒ„…†‡ˆ‰Š‹ŒŽ‘’“”•–—˜™š›œžŸ]';
/** Such as `Ã¼` for `ü`. Leaves out the pairs that real names have, as in `MATÚŠ`. */
const GARBLED = new RegExp(`[Â-ÈÌÎ-Ñ×-Ù]${CONTINUATION}|[à-ï]${CONTINUATION}{2}|ð${CONTINUATION}{3}`, 'g');
const SHOWN_MAX = 60;

interface Cell {
  readonly row: number;
  readonly text: string;
}

/** Throws a UsageError that names the damaged row, where `rows[0]` is row 1. Damage in `ignoredColumns` alone is harmless. */
export function refuseDamagedText(rows: readonly (readonly string[])[], ignoredColumns: ReadonlySet<number>): void {
  const findCell = (fits: (text: string, column: number) => boolean): Cell | undefined => {
    const at = rows.findIndex((row) => row.some(fits));
    const text = rows[at]?.find(fits);
    return text === undefined ? undefined : { row: at + 1, text };
  };
  const garbled = findCell((text, column) => !ignoredColumns.has(column) && text.search(GARBLED) >= 0);
  // One stray byte makes a whole UTF-8 file look like Windows-1252, so the garbled cells are not the ones to correct.
  const damaged = garbled
    ? (findCell((text) => /\P{ASCII}/u.test(text.replaceAll(GARBLED, ''))) ?? garbled)
    : findCell((text, column) => !ignoredColumns.has(column) && INVALID.test(text));
  if (!damaged) return;
  const shown = escapeText(truncateText(damaged.text, SHOWN_MAX));
  const fault =
    garbled && garbled !== damaged ? `is damaged, or in another encoding than row ${garbled.row}` : 'is damaged';
  throw new UsageError(
    `The text \`${shown}\` in row ${damaged.row} ${fault}. Export the roster again, or retype that text and save the file as UTF-8.`,
  );
}
