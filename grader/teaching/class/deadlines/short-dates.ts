import { englishName, existingDate } from './calendar-dates.ts';
import { tryParseTime } from './dates.ts';

/* Lists the meanings of dates that leave out the century, the year, or the order of day and month. */

export type DateOrder = 'day first' | 'month first' | 'year first';

export interface DateCandidate {
  /** Such as `2026-12-03`. */
  readonly day: string;
  /** What follows the date: the time of day and the zone, as written. */
  readonly rest: string;
  /** Null if the month has a name. */
  readonly order: DateOrder | null;
  readonly hasFullYear: boolean;
}

const WEEKDAY = String.raw`^(?:(?<weekday>\p{L}+)\.?,? )?`;
/** In `Dec 6 11 PM`, 11 is not a year. */
const YEAR = String.raw`(?<year>\d{4}|\d\d(?! ?[ap]\.? ?m\b))`;
const REST = String.raw`\.?(?<rest>(?:,? .*?)?)(?: Uhr)?$`;
const DAY = String.raw`(?<day>\d\d?)(?:st|nd|rd|th|er)?`;
const MONTH = String.raw`(?<month>\p{L}{3,})`;
const NUMERIC = new RegExp(
  String.raw`${WEEKDAY}(?<first>\d\d?)(?<separator>[./-]) ?(?<second>\d\d?)(?:\k<separator> ?${YEAR})?${REST}`,
  'iu',
);
const NAMED = [`${DAY}[ ./-]*(?:de |of )?${MONTH}`, `${MONTH}[ ./-]*${DAY}`].map(
  (date) => new RegExp(`${WEEKDAY}${date}(?:[ .,/-]+(?:de |['’])?${YEAR})?${REST}`, 'iu'),
);
/** `1.5`, `2-3` and `1/2` may be numbers of days. */
const LIKE_AMOUNT = /^(?:\d+[.-]\d+|1\/2)$/;

/** Returns every existing day that `text` can mean. A missing year is `nearYear` or one next to it. */
export function listDateCandidates(text: string, nearYear: number): readonly DateCandidate[] {
  return [...numericCandidates(text, nearYear), ...namedCandidates(text, nearYear)];
}

/** Returns the character between the numbers of a numeric date. */
export function separatorOf(text: string): string | undefined {
  return NUMERIC.exec(text)?.groups?.['separator'];
}

function numericCandidates(text: string, nearYear: number): readonly DateCandidate[] {
  const { weekday, first, second, year, rest = '' } = NUMERIC.exec(text)?.groups ?? {};
  if (first === undefined || second === undefined || LIKE_AMOUNT.test(text)) return [];
  const inOrder = (order: DateOrder, day: string, month: string, years: readonly number[]): readonly DateCandidate[] =>
    years
      .flatMap((one) => existingDate(one, Number(month), Number(day)) ?? [])
      .filter(
        (date) =>
          !weekday || tryParseTime(`${weekday} ${day} ${englishName('month', date)} ${date.toString().slice(0, 4)}`),
      )
      .map((date) => ({ day: date.toString(), rest, order, hasFullYear: year?.length === 4 }));
  return [
    ...inOrder('day first', first, second, expandYear(year, nearYear)),
    ...inOrder('month first', second, first, expandYear(year, nearYear)),
    ...(first.length === 2 && year?.length === 2
      ? inOrder('year first', year, second, expandYear(first, nearYear))
      : []),
  ];
}

function namedCandidates(text: string, nearYear: number): readonly DateCandidate[] {
  // Spreadsheets write December 2026 as `Dec-26`.
  if (expandYear(undefined, nearYear).includes(2000 + Number(/^\p{L}+-(\d\d)$/u.exec(text)?.[1]))) return [];
  return NAMED.flatMap((pattern) => {
    const { weekday = '', day, month, year, rest = '' } = pattern.exec(text)?.groups ?? {};
    if (day === undefined || month === undefined) return [];
    return expandYear(year, nearYear)
      .flatMap((one) => tryParseTime(`${weekday} ${day} ${month} ${one}`) ?? [])
      .map(({ local }) => ({ day: local.slice(0, 10), rest, order: null, hasFullYear: year?.length === 4 }));
  });
}

function expandYear(year: string | undefined, nearYear: number): readonly number[] {
  if (year === undefined) return [nearYear - 1, nearYear, nearYear + 1];
  return [Number(year.padStart(4, '20'))];
}
