import { tryParseTime } from './dates.ts';
import type { Deadline } from './deadline.ts';
import { groupBy } from '../../support/group-by.ts';
import type { RosterCell } from '../marking/holds.ts';
import type { Person } from '../roster/people.ts';
import { listDateCandidates, separatorOf, type DateCandidate, type DateOrder } from './short-dates.ts';
import { looksLikeDate } from './unread-dates.ts';

/* Narrows down the meanings of the roster's short dates, by the rest of their column and by the deadline. */

interface Candidate extends DateCandidate {
  /** The distance from the deadline. */
  readonly daysAway: number;
}

const DAY_MS = 86_400_000;
/** A day within a term's length of the deadline is always plausible. */
const TERM_DAYS = 120;
/** Beyond that, a day is implausible if another candidate is this many times closer. */
const CLOSER_FACTOR = 3;
/** A year is completed only for a date this close to the deadline. */
const HALF_YEAR_DAYS = 183;
const ORDERS: readonly DateOrder[] = ['day first', 'month first', 'year first'];
/** As in `6.12.`. */
const ORDINAL_DOTS = /^\d\d?\. ?\d\d?\.(?!\d)/;

/** Adds `readings` to each cell with a date that `parseTime` can't read alone. */
export function withDateReadings(people: readonly Person[], deadline: Deadline): readonly Person[] {
  const cells = people.flatMap(({ submitted, extensions, unreadCells }) => [
    ...submitted,
    // Under "Extension (days)", 2/3 is a count.
    ...extensions.filter(({ heading, text }) => !/days|hours/i.test(heading) || looksLikeDate(text)),
    ...unreadCells.filter(({ text }) => looksLikeDate(text)),
  ]);
  // Another separator suggests another writer, who may use another order.
  const columns = groupBy(cells, ({ heading, text }) => [JSON.stringify([heading, separatorOf(text)])]);
  const read = new Map<RosterCell, RosterCell>();
  for (const column of columns.values()) {
    const byText = readColumn([...new Set(column.map(({ text }) => text))], deadline);
    for (const cell of column) {
      const readings = byText.get(cell.text);
      if (readings) read.set(cell, { ...cell, readings });
    }
  }
  const update = (cell: RosterCell): RosterCell => read.get(cell) ?? cell;
  return people.map((person) => ({
    ...person,
    submitted: person.submitted.map(update),
    extensions: person.extensions.map(update),
    unreadCells: person.unreadCells.map(update),
  }));
}

/** Returns the texts to parse in place of the cell's own. */
export function readingsOf({ text, readings = [text] }: RosterCell): readonly string[] {
  return readings;
}

export function onlyReadingOf(cell: RosterCell): string | undefined {
  const [only, another] = readingsOf(cell);
  return another === undefined ? only : undefined;
}

/** Returns one example for each column whose dates were completed, so that the instructor can check it. */
export function describeDateReadings(people: readonly Person[]): readonly string[] {
  const cells = people.flatMap(({ submitted, extensions }) => [...submitted, ...extensions]);
  const columns = groupBy(cells, ({ heading, readings }) => (readings?.length === 1 ? [heading] : []));
  return [...columns].map(
    ([heading, [cell]]) =>
      `Short dates in the column "${heading}" were completed, such as \`${cell?.text}\` to ${cell?.readings?.[0]}.`,
  );
}

function readColumn(texts: readonly string[], { due, zone }: Deadline): ReadonlyMap<string, readonly string[]> {
  const incomplete = texts.filter((text) => !tryParseTime(text, zone));
  if (incomplete.length === 0) return new Map();
  const candidates = new Map(texts.map((text) => [text, candidatesOf(text, due, zone)]));
  const dates = [...candidates.values()].filter((all) => all.length > 0);
  const shared = ORDERS.filter((order) => dates.every((all) => keepPlausible(all).some((one) => one.order === order)));
  const proven = ORDERS.filter((order) => dates.some((all) => all.every((one) => one.order === order)));

  const narrow = (text: string, all: readonly Candidate[]): readonly Candidate[] => {
    const inOrder = (order: DateOrder): readonly Candidate[] => all.filter((one) => one.order === order);
    // If the column contradicts itself or the deadline, neither overrules the other.
    if (shared.length === 0) return [all, ...proven.map(inOrder)].flatMap(keepPlausible);
    const left = keepPlausible(shared.flatMap(inOrder));
    const [closest] = left.toSorted((a, b) => a.daysAway - b.daysAway);
    return ORDINAL_DOTS.test(text) && closest?.order === 'day first' ? keepPlausible(inOrder('day first')) : left;
  };

  const byText = new Map<string, readonly string[]>();
  for (const text of incomplete) {
    const left = narrow(text, candidates.get(text) ?? []);
    const readings = [...new Set(left.map(({ day, rest }) => day + rest))].sort();
    if (readings.length === 0 || !readings.every((one) => tryParseTime(one, zone))) continue;
    byText.set(
      text,
      left.some(({ hasFullYear, daysAway }) => hasFullYear || daysAway <= HALF_YEAR_DAYS) ? readings : [],
    );
  }
  return byText;
}

/** Returns nothing for text that only starts like a date, such as `1.5 days`. */
function candidatesOf(text: string, due: string, zone: string): readonly Candidate[] {
  const all = listDateCandidates(text, Number(due.slice(0, 4)))
    .map((one) => ({ ...one, daysAway: Math.abs(Date.parse(one.day) - Date.parse(due.slice(0, 10))) / DAY_MS }))
    .filter(({ order, daysAway }) => order !== 'year first' || daysAway <= HALF_YEAR_DAYS);
  return keepPlausible(all).some(({ day, rest }) => tryParseTime(day + rest, zone)) ? all : [];
}

function keepPlausible(candidates: readonly Candidate[]): readonly Candidate[] {
  const limit = Math.max(TERM_DAYS, CLOSER_FACTOR * Math.min(...candidates.map(({ daysAway }) => daysAway)));
  return candidates.filter(({ daysAway }) => daysAway <= limit);
}
