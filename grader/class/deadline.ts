import { DateTime, Duration } from 'luxon';
import { plural } from '../support/plural.ts';
import { describeTime, parseTime, toInstant, toIso, toUniqueInstant } from './dates.ts';
import type { Attempt, Entrant } from './download.ts';

export interface Deadline {
  /** ISO time with offset. Work submitted at exactly this second is on time. */
  readonly due: string;
  /** The default time zone for submission times and extensions. */
  readonly zone: string;
  /** The zone was given with `--zone`, so a new due time doesn't replace it. */
  readonly isZoneExplicit: boolean;
  /** Percent of the points lost per started day; null if late work is not graded. */
  readonly latePenalty: number | null;
  /** Extensions granted by regrading one submission with a later `--due`, as opposed to those listed in a file. */
  readonly extensions: readonly { readonly submission: string; readonly due: string }[];
}

const DAY_SECONDS = 24 * 60 * 60;

/** Reads an extension, which is a date or a duration such as `2 days` or `+48h`. Returns the new due time. */
export function parseExtension(text: string, { due, zone }: Deadline): string {
  const [, amount, weeks, days] = /^\+? ?(\d{1,4}(?:[.,]\d\d?)?) ?(?:(w|weeks?)|(d|days?)|h|hours?)$/i.exec(text) ?? [];
  if (amount === undefined) return toIso(toUniqueInstant(parseTime(text), zone).setZone(zone));
  return toIso(
    DateTime.fromISO(due, { zone }).plus({
      [weeks ? 'weeks' : days ? 'days' : 'hours']: Number(amount.replace(',', '.')),
    }),
  );
}

/**
 * Adds the submission time, lateness and penalty (`timing`) to each attempt of a student or team (`entrant`), allowing
 * for extensions. Drops the attempts that don't count.
 */
export function applyDeadline(
  entrant: Entrant,
  deadline: Deadline | undefined,
  extensions: readonly string[] = [],
): Entrant {
  const granted =
    deadline?.extensions.filter(({ submission }) => submission === entrant.id).map(({ due }) => due) ?? [];
  const effective = deadline && { ...deadline, due: [...extensions, ...granted].reduce(later, deadline.due) };
  const timed = entrant.attempts.map((attempt) => withTiming(attempt, effective));
  const attempts = countedAttempts(timed, effective?.latePenalty ?? null);
  // Some systems list each file of an attempt separately.
  const leftOut = new Set(timed.filter((one) => !attempts.includes(one)).map(({ timing }) => timing?.submitted)).size;
  const untimed = attempts.filter(({ timing }) => !timing);
  const notes = [...(entrant.notes ?? [])];
  if (effective && effective.due !== deadline.due)
    notes.push(`Extension until ${describeTime(effective.due, effective.zone)}.`);
  if (leftOut > 0 && attempts.length > 0) notes.push(`${plural(leftOut, 'attempt')} after the due date left out.`);
  if (untimed.some(({ isLate }) => isLate))
    notes.push('Marked as late by the course system, which gives no time: no penalty was applied here.');
  else if (effective && untimed.length > 0) notes.push('The submission time is unknown.');
  const tooLate = attempts.length === 0 ? timed[0]?.timing : undefined;
  return { ...entrant, attempts, notes, ...(effective && { due: effective.due }), ...(tooLate && { tooLate }) };
}

function later(a: string, b: string): string {
  return Date.parse(b) > Date.parse(a) ? b : a;
}

function countedAttempts(attempts: readonly Attempt[], latePenalty: number | null): readonly Attempt[] {
  if (latePenalty === null) return attempts.filter(({ timing }) => !timing?.secondsLate);
  // An attempt that can earn nothing must not replace an earlier one.
  const earning = attempts.filter(({ timing }) => timing?.penaltyPercent !== 100);
  return earning.length > 0 ? earning : attempts;
}

function withTiming(attempt: Attempt, deadline: Deadline | undefined): Attempt {
  const { at } = attempt;
  if (!at) return attempt;
  if (!deadline) {
    const submitted = at.zone === null ? at.local : toIso(toInstant(at, at.zone));
    return { ...attempt, timing: { submitted, secondsLate: null, penaltyPercent: 0 } };
  }
  const time = toInstant(at, deadline.zone).setZone(deadline.zone);
  const secondsLate = Math.max(0, (time.toMillis() - Date.parse(deadline.due)) / 1000);
  const penaltyPercent = Math.min(100, Math.ceil(secondsLate / DAY_SECONDS) * (deadline.latePenalty ?? 0));
  return { ...attempt, timing: { submitted: toIso(time), secondsLate, penaltyPercent } };
}

/** Hours, minutes and seconds, which spreadsheets read as a duration. */
export function formatLateness(seconds: number): string {
  return Duration.fromObject({ seconds }, { locale: 'en-US' }).toFormat('h:mm:ss');
}

/** Sentences that say how the deadline was understood. */
export function describeDeadline({ due, zone, latePenalty, extensions }: Deadline): readonly string[] {
  const late = latePenalty === null ? 'is not graded' : `loses ${latePenalty}% per started day`;
  return [
    `Due ${describeTime(due, zone)}. Submission times without a zone are read in this zone. Late work ${late}.`,
    ...extensions.map((one) => `Extension for ${one.submission}: until ${describeTime(one.due, zone)}.`),
  ];
}
