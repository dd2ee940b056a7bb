import { UsageError } from '../../../base/usage-error.ts';

/* Reads dates with a four-digit year, and knows the names of months and weekdays. */

/** The languages whose Moodle worksheets are understood. */
const LOCALES = ['en-US', 'de', 'fr', 'es'];
const NUMERIC_DATES = [
  /^(?<year>\d{4}) (?<month>\d\d?) (?<day>\d\d?)$/,
  /^(?<day>\d\d?) (?<month>\d\d?) (?<year>\d{4})$/,
  /^(?<month>\d\d?) (?<day>\d\d?) (?<year>\d{4})$/,
];
const NAMED_DATES = [
  /^(?:(?<weekday>\p{L}+) )?(?<day>\d\d?) (?<month>\p{L}+) (?<year>\d{4})$/u,
  /^(?:(?<weekday>\p{L}+) )?(?<month>\p{L}+) (?<day>\d\d?) (?<year>\d{4})$/u,
];

/**
 * Returns every reading of a date whose parts are separated by single spaces. Throws a UsageError if only its weekday
 * is wrong.
 */
export function readDays(text: string): readonly Temporal.PlainDate[] {
  return [
    ...matchEach(NUMERIC_DATES, text).flatMap(
      ({ year, month, day }) => existingDate(Number(year), Number(month), Number(day)) ?? [],
    ),
    ...matchEach(NAMED_DATES, text).flatMap((parts) => readNamedDate(parts) ?? []),
  ];
}

type DateParts = Readonly<Partial<Record<'weekday' | 'day' | 'month' | 'year', string>>>;

function matchEach(patterns: readonly RegExp[], text: string): readonly DateParts[] {
  return patterns.map((pattern) => pattern.exec(text)?.groups).filter((parts) => parts !== undefined);
}

/** The weekday and the month must be in the same language. */
function readNamedDate({ weekday, day, month = '', year }: DateParts): Temporal.PlainDate | undefined {
  let contradicted: Temporal.PlainDate | undefined;
  for (const locale of LOCALES) {
    const date = existingDate(Number(year), numberOf('month', month, locale), Number(day));
    if (!date) continue;
    const dayOfWeek = weekday === undefined ? date.dayOfWeek : numberOf('weekday', weekday, locale);
    if (dayOfWeek === date.dayOfWeek) return date;
    if (dayOfWeek > 0) contradicted = date;
  }
  if (!contradicted) return undefined;
  throw new UsageError(
    `${contradicted.toString()} is a ${englishName('weekday', contradicted)}, not \`${weekday}\`. Correct the date, or leave out the weekday.`,
  );
}

/** Returns undefined if the calendar has no such day. */
export function existingDate(year: number, month: number, day: number): Temporal.PlainDate | undefined {
  if (month < 1 || month > 12 || day < 1) return undefined;
  const date = Temporal.PlainDate.from({ year, month, day }, { overflow: 'constrain' });
  return date.day === day ? date : undefined;
}

type NamedField = 'month' | 'weekday';

/** Such as `December` or `Sunday`. */
export function englishName(field: NamedField, { month, dayOfWeek }: Temporal.PlainDate): string {
  return namesOf(field, 'en-US')[(field === 'month' ? month : dayOfWeek) - 1]?.[0] ?? '';
}

/** Returns the number of a month or weekday, where January and Monday are 1. Returns 0 for an unknown name. */
function numberOf(field: NamedField, name: string, locale: string): number {
  const wanted = name.toLowerCase();
  return namesOf(field, locale).findIndex((names) => names.some((one) => one.toLowerCase() === wanted)) + 1;
}

type Names = readonly (readonly string[])[];

const namesByLocale = new Map<string, Names>();

/** Returns the long and the short name of each month or weekday, without dots. */
function namesOf(field: NamedField, locale: string): Names {
  return namesByLocale.getOrInsertComputed(`${field} ${locale}`, () => {
    // A name may differ within a date: German shortens März to Mär only where it stands alone.
    const formats = (['long', 'short'] as const).map(
      (length) => new Intl.DateTimeFormat(locale, { day: 'numeric', month: 'long', [field]: length }),
    );
    const januaryMonday = new Temporal.PlainDate(2024, 1, 1);
    return Array.from({ length: field === 'month' ? 12 : 7 }, (_, i) => {
      const date = januaryMonday.add(field === 'month' ? { months: i } : { days: i });
      const parts = formats.flatMap((format) => format.formatToParts(date));
      return parts.filter(({ type }) => type === field).map(({ value }) => value.replaceAll('.', ''));
    });
  });
}
