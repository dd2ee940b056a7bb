import { tryParseTime, looksLikeDate } from './dates.ts';
import type { Deadline } from './deadline.ts';
import { groupBy } from '../../../base/group-by.ts';
import type { RosterCell } from '../marking/holds.ts';
import type { Person } from '../roster/people.ts';
import { listDateCandidates, separatorOf, type DateCandidate, type DateOrder } from './short-dates.ts';

/* Narrows down the meanings of the roster's short dates, by the other dates and by the deadline. */

interface Candidate extends DateCandidate {
  /** The distance from the deadline. */
  readonly daysAway: number;
}

/** The dates under one heading that have the same separator. */
interface Column {
  readonly cells: readonly RosterCell[];
  readonly separator: string | undefined;
  /** The orders that fit all its dates. */
  readonly orders: readonly DateOrder[];
  /** The remaining meanings of each text that `parseTime` can't read alone. */
  readonly candidates: ReadonlyMap<string, readonly Candidate[]>;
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
  const groups = Map.groupBy(cells, ({ heading, text }) => JSON.stringify([heading, separatorOf(text)]));
  const columns = [...groups.values()].map((group) => readColumn(group, deadline));
  const extensions = new Set(people.flatMap((person) => person.extensions));
  const unread = new Set(people.flatMap(({ unreadCells }) => unreadCells));
  // An unknown column's dates, such as birthdays, need not be near the deadline.
  const known = columns.filter((column) => column.cells.some((cell) => !unread.has(cell)));
  const read = new Map<RosterCell, RosterCell>();
  for (const column of columns) {
    const alike = known.filter(({ separator }) => separator === column.separator);
    const rosterOrders = ORDERS.filter((order) => alike.every(({ orders }) => orders.includes(order)));
    for (const cell of column.cells) {
      const left = column.candidates.get(cell.text) ?? [];
      const readings = toReadings(
        extensions.has(cell) ? narrowExtension(left, rosterOrders, deadline) : left,
        deadline,
      );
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

function readColumn(cells: readonly RosterCell[], { due, zone }: Deadline): Column {
  const texts = [...new Set(cells.map(({ text }) => text))];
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

  const incomplete = texts.filter((text) => !tryParseTime(text, zone));
  const narrowed = new Map(incomplete.map((text) => [text, narrow(text, candidates.get(text) ?? [])]));
  const remaining = [...narrowed.values()].filter((left) => left.length > 0);
  return {
    cells,
    separator: separatorOf(cells[0]?.text ?? ''),
    orders: shared.filter((order) => remaining.every((left) => left.some((one) => one.order === order))),
    candidates: narrowed,
  };
}

/**
 * Applies the order of the roster's other dates, unless that puts the extension before the deadline. Extensions are
 * typed by hand, so such a date was more likely written in another order.
 */
function narrowExtension(
  candidates: readonly Candidate[],
  orders: readonly DateOrder[],
  { due }: Deadline,
): readonly Candidate[] {
  const left = candidates.filter(({ order }) => order !== null && orders.includes(order));
  return left.length > 0 && left.every(({ day }) => day >= due.slice(0, 10)) ? left : candidates;
}

/** Returns undefined if the text is no date, and no readings if its year can't be completed. */
function toReadings(candidates: readonly Candidate[], { zone }: Deadline): readonly string[] | undefined {
  const readings = [...new Set(candidates.map(({ day, rest }) => day + rest))].sort();
  if (readings.length === 0 || !readings.every((one) => tryParseTime(one, zone))) return undefined;
  return candidates.some(({ hasFullYear, daysAway }) => hasFullYear || daysAway <= HALF_YEAR_DAYS) ? readings : [];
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
