import { plural } from '../../../base/text/plural.ts';

const MINUTE_MS = 60_000;
const HOUR_MS = 60 * MINUTE_MS;
const DAY_MS = 24 * HOUR_MS;
const MONTH_DAYS = 30;

/** Formats the time until `due`, such as `10 minutes` or `3 days`. Returns `now` if it isn't in the future. */
export function formatTimeUntil(due: Date, now: Date): string {
  const ms = due.getTime() - now.getTime();
  if (ms <= 0) return 'now';
  const minutes = Math.ceil(ms / MINUTE_MS);
  if (minutes < 60) return plural(minutes, 'minute');
  const hours = Math.round(ms / HOUR_MS);
  if (hours < 24) return plural(hours, 'hour');
  const days = Math.round(ms / DAY_MS);
  if (days < 2 * MONTH_DAYS) return plural(days, 'day');
  return days < 730 ? plural(Math.round(days / MONTH_DAYS), 'month') : plural(Math.round(days / 365), 'year');
}
