import { nullIfInvalid } from '../../../base/usage-error.ts';
import { parseExtension, type Deadline, type TimeContext } from './deadline.ts';
import { sortAndTruncate } from '../list-names.ts';
import type { RosterCell } from '../marking/holds.ts';
import { describePerson, isExtensionColumn, type Person } from '../roster/people.ts';
import { onlyReadingOf, readingsOf } from './roster-dates.ts';
import { looksLikeExtension } from './dates.ts';

/** A person's own due times, and the cells that may be one but were not understood. */
export type PersonalDates = Omit<TimeContext, 'expectsTime'>;

interface Extensions {
  readonly datesOf: (person: Person) => PersonalDates;
  readonly warnings: readonly string[];
}

/** More people with the same problem are counted instead of named. */
const NAMED_MAX = 5;

/** Reads the roster's extensions, with one warning for each kind of cell that is ignored. */
export function readExtensions(people: readonly Person[], deadline: Deadline | undefined): Extensions {
  if (!deadline) {
    const hasExtensions = people.some(({ extensions }) => extensions.length > 0);
    return {
      datesOf: () => ({
        extensions: [],
        unclearExtensions: [],
        earlyExtensions: [],
        droppedExtensions: [],
        unreadCells: [],
      }),
      warnings: hasExtensions ? ['The roster has due dates or extensions, which have no effect without --due.'] : [],
    };
  }
  // Moodle repeats the class's due date in every row.
  const texts = new Set(people.flatMap(({ extensions }) => extensions.flatMap(readingsOf)));
  const dues = new Map([...texts].map((text) => [text, nullIfInvalid(() => parseExtension(text, deadline))]));
  const isUnclear = (cell: RosterCell): boolean => onlyReadingOf(cell) === undefined;
  // An extension with several readings lasts at least until the first.
  const dueOf = (cell: RosterCell): string | null => dues.get(readingsOf(cell)[0] ?? '') ?? null;
  const isUnreadable = (cell: RosterCell): boolean => !isUnclear(cell) && dueOf(cell) === null;
  const isEarly = (cell: RosterCell): boolean =>
    !isUnclear(cell) && Date.parse(dueOf(cell) ?? deadline.due) < Date.parse(deadline.due);
  const datesOf = ({ extensions, droppedExtensions, unreadCells }: Person): PersonalDates => ({
    extensions: extensions.flatMap((cell) => dueOf(cell) ?? []),
    unclearExtensions: extensions.filter(isUnclear),
    // Early dates in a column of due dates are normal if --due is later than the course system's deadline.
    earlyExtensions: extensions.filter((cell) => isEarly(cell) && isExtensionColumn(cell)),
    droppedExtensions,
    unreadCells: [...extensions.filter(isUnreadable), ...unreadCells],
  });
  const early = people.filter(({ extensions }) => extensions.some(isEarly));
  const unreadable = people.filter(({ extensions }) => extensions.some(isUnreadable));
  const unclear = people.filter(({ extensions }) => extensions.some(isUnclear));
  const ignoredHeadings = new Set(
    people.flatMap(({ unreadCells }) => unreadCells.filter(looksLikeExtension).map(({ heading }) => heading)),
  );
  return {
    datesOf,
    warnings: [
      ...[...ignoredHeadings].map(
        (heading) => `The column "${heading}" was ignored. If it has extensions for this deadline, call it Extension.`,
      ),
      ...(unreadable.length > 0
        ? [`The extension of ${describeAll(unreadable)} can't be read. Write it like 2026-12-22 18:00 or 2 days.`]
        : []),
      ...(unclear.length > 0
        ? [`The extension of ${describeAll(unclear)} has an unclear year or month. Write it like 22 Dec 2026.`]
        : []),
      ...(early.length > 0
        ? [`A date before the class's deadline is not an extension, and was ignored for ${describeAll(early)}.`]
        : []),
    ],
  };
}

function describeAll(people: readonly Person[]): string {
  return people.length > NAMED_MAX
    ? `${people.length} students`
    : sortAndTruncate(people.map(describePerson)).join(', ');
}
