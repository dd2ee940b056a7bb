const WEEK_DAYS = 7;
/** How many weeks have a period each, before those that are listed by day. */
const WEEKS_LISTED = 8;

export interface Period<Member> {
  readonly title: string;
  readonly members: readonly Member[];
}

/**
 * Groups events by the local calendar, the latest first: this week and the last by day, the weeks before by week, and
 * then the rest. Weeks begin on Monday. A period without events is left out.
 */
export function groupByPeriod<Member extends { readonly at: string }>(
  events: readonly Member[],
  now: Date,
): readonly Period<Member>[] {
  const daysFrom = addDays(mondayOf(now), -WEEK_DAYS);
  const weeksFrom = addDays(daysFrom, -WEEKS_LISTED * WEEK_DAYS);
  const dateOf = (day: Date): string =>
    day.toLocaleDateString('en-GB', {
      day: 'numeric',
      month: 'short',
      ...(day.getFullYear() !== now.getFullYear() && { year: 'numeric' }),
    });
  const titleOf = (start: Date): string => {
    if (start < weeksFrom) return `Before ${dateOf(weeksFrom)}`;
    if (start < daysFrom) return `Week of ${dateOf(start)}`;
    if (start.toDateString() === now.toDateString()) return 'Today';
    return `${start.toLocaleDateString('en-GB', { weekday: 'short' })} ${dateOf(start)}`;
  };
  const startMsOf = ({ at }: Member): number => {
    const time = new Date(at);
    return (time < weeksFrom ? addDays(weeksFrom, -1) : time < daysFrom ? mondayOf(time) : addDays(time, 0)).getTime();
  };
  return [...Map.groupBy(events, startMsOf)]
    .sort(([a], [b]) => b - a)
    .map(([startMs, members]) => ({ title: titleOf(new Date(startMs)), members }));
}

/** Returns the local midnight that begins the day. */
function addDays(time: Date, days: number): Date {
  return new Date(time.getFullYear(), time.getMonth(), time.getDate() + days);
}

function mondayOf(time: Date): Date {
  return addDays(time, -((time.getDay() + WEEK_DAYS - 1) % WEEK_DAYS));
}
