import { plural } from '../../../base/text/grammar.ts';
import { parseTime, tryParseTime, looksLikeDate } from './dates.ts';
import { addDays, countStartedDays, describeTime, inZone, toInstant, toIso, toUniqueInstant } from './instants.ts';
import type { Attempt, LatePolicy } from '../uploads/attempt.ts';
import { isFromCanvas, type Entrant } from '../uploads/download.ts';
import { holds, type Hold, type RosterCell } from '../marking/holds.ts';
import { isExtensionColumn } from '../roster/people.ts';

export interface Deadline extends LatePolicy {
  /** The zone was given with `--zone`, so a new due time doesn't replace it. */
  readonly isZoneExplicit: boolean;
  /** From `--all-late`: a late time that several files share counts for all of them. */
  readonly isAllLate?: true;
  /** Extensions granted by regrading one submission with a later `--due`, as opposed to those listed in a file. */
  readonly extensions: readonly { readonly submission: string; readonly due: string }[];
  /** Penalties set by regrading one submission with another `--late-penalty`. */
  readonly penalties?: readonly { readonly submission: string; readonly latePenalty: number }[];
}

/** What the roster and the rest of the class say about the times of one submission. */
export interface TimeContext {
  /** The authors' own due times. */
  readonly extensions: readonly string[];
  /** Their extensions that are short dates without a single meaning. */
  readonly unclearExtensions: readonly RosterCell[];
  /** Their extensions that end before the class's deadline, which suggests a mistyped date. */
  readonly earlyExtensions: readonly RosterCell[];
  /** Their extensions in an earlier roster, which may or may not have been withdrawn. */
  readonly droppedExtensions: readonly RosterCell[];
  /** The authors' roster cells that may be a submission time or an extension, but were not understood. */
  readonly unreadCells: readonly RosterCell[];
  /** Most of the class has submission times. */
  readonly expectsTime: boolean;
}

/**
 * Reads an extension, which is a date or a duration such as `2 days` or `+48h`. Returns the new due time. Whole days
 * and weeks keep the time of day across a clock change. Hours and fractions are elapsed time.
 */
export function parseExtension(text: string, { due, zone }: Deadline): string {
  const [, whole, decimals = '0', weeks, days] =
    /^\+? ?(\d{1,4})(?:[.,](\d\d?))? ?(?:(w|weeks?)|(d|days?)|h|hours?)$/i.exec(text) ?? [];
  if (whole === undefined) return toIso(inZone(toUniqueInstant(parseTime(text), zone), zone));
  const unitHours = weeks ? 7 * 24 : days ? 24 : 1;
  const hours = Number(whole) * unitHours;
  const start = inZone(due, zone);
  const end = weeks || days ? addDays(start, hours / 24) : start.add({ hours });
  return toIso(end.add({ seconds: Math.round(Number(`0.${decimals}`) * unitHours * 3600) }));
}

/**
 * Adds the submission time, lateness and penalty (`timing`) to each attempt of a student or team (`entrant`), allowing
 * for extensions. Drops the attempts that don't count.
 */
export function applyDeadline(entrant: Entrant, deadline: Deadline | undefined, context: TimeContext): Entrant {
  if (!deadline) return { ...entrant, attempts: entrant.attempts.map((attempt) => withTiming(attempt, undefined)) };
  const own = ownDeadline(entrant.id, deadline, context.extensions);
  // If lateness costs nothing, no doubt about a time can change the mark.
  const isTimeRelevant = own.latePenalty !== 0;
  // A date up to the due time is neither an extension nor a late submission.
  const mayMatter = (cell: RosterCell): boolean => isTimeRelevant && !isDateUpTo(cell, own);
  const unreadCells = context.unreadCells.filter(mayMatter);
  const timed = entrant.attempts.map((attempt) => {
    const withTime = withTiming(withSettledTime(attempt, entrant, own), own);
    const doubt = withTime.timing
      ? (dayHold(withTime, own) ?? contradictionHold(withTime, entrant, deadline))
      : untimedHold(attempt, entrant, { ...context, unreadCells });
    const hold = isTimeRelevant && doubt;
    return { ...withTime, ...(hold && { hold }) };
  });
  const attempts = countedAttempts(timed, own.latePenalty);
  const isLate = timed.some(({ timing }) => timing?.secondsLate);
  const extensionHolds = [
    ...unreadCells.map((cell) =>
      isExtensionColumn(cell) ? holds.unreadableExtension(cell) : holds.possibleExtension(cell),
    ),
    ...context.unclearExtensions.filter(mayMatter).map(holds.unclearExtension),
    ...(isTimeRelevant ? context.earlyExtensions.map(holds.earlyExtension) : []),
    ...context.droppedExtensions.filter(mayMatter).map(holds.droppedExtension),
  ];
  const doubts = [
    ...(entrant.holds ?? []),
    ...(isLate ? extensionHolds : []),
    // These attempts are not graded, so it is unknown whether they matter.
    ...timed.flatMap((attempt) => (attempts.includes(attempt) ? [] : (attempt.hold ?? []))),
  ];
  const tooLate = attempts.length === 0 ? timed[0]?.timing : undefined;
  return {
    ...entrant,
    attempts,
    notes: [
      ...(entrant.notes ?? []),
      ...describeOwnDeadline(own, deadline),
      ...describeAttempts(timed, attempts, entrant),
      ...describeSettledTime(timed),
      ...(attempts.some((one) => isInGracePeriod(one, own)) ? ['Submitted within the grace period.'] : []),
    ],
    due: own.due,
    ...(doubts.length > 0 && { holds: doubts }),
    ...(tooLate && { tooLate }),
    ...(isLate && { lateWork: { deadline: own, leftOut: timed.filter((one) => !attempts.includes(one)) } }),
  };
}

function ownDeadline(id: string, deadline: Deadline, extensions: readonly string[]): Deadline {
  const granted = deadline.extensions.filter(({ submission }) => submission === id).map(({ due }) => due);
  const latePenalty = latePenaltyOf(id, deadline);
  return { ...deadline, due: [...extensions, ...granted].reduce(later, deadline.due), latePenalty };
}

/** The submission's own penalty, or else the class's. */
export function latePenaltyOf(id: string, deadline: Deadline): number | null {
  return (deadline.penalties?.find(({ submission }) => submission === id) ?? deadline).latePenalty;
}

function isDateUpTo({ text, readings }: RosterCell, { due, zone }: Deadline): boolean {
  const time = tryParseTime(readings?.at(-1) ?? text, zone);
  return time !== null && toInstant(time, zone).epochMilliseconds <= Date.parse(due);
}

/** If all readings of an unclear time give the same mark, replaces it with the one closest to the due time. */
function withSettledTime(attempt: Attempt, { attempts }: Entrant, deadline: Deadline): Attempt {
  // Beside attempts with other times, the reading could also decide which is the last.
  if (!attempt.unclearTime?.readings || attempts.some(({ time }) => time !== null && time !== attempt.time))
    return attempt;
  const timed = attempt.unclearTime.readings.map((time) => withTiming({ ...attempt, time }, deadline));
  const outcomes = new Set(timed.map(({ timing }) => (timing?.secondsLate ? timing.penaltyPercent : 'punctual')));
  return (outcomes.size === 1 && timed.at(outcomes.has('punctual') ? -1 : 0)) || attempt;
}

function describeSettledTime(attempts: readonly Attempt[]): readonly string[] {
  const first = attempts.find(({ time }) => time !== null);
  if (!first?.unclearTime || !first.timing || first.hold) return [];
  const { text, readings = [] } = first.unclearTime;
  return [`The submission time \`${text}\` can mean ${readings.join(' or ')}, which give the same mark.`];
}

/** A date without a time of day is read as the day's end. That is certain only if its start gives the same mark. */
function dayHold(attempt: Attempt, deadline: Deadline): Hold | undefined {
  const { time, timing } = attempt;
  if (time === null || !timing?.secondsLate) return undefined;
  const { timing: _, ...untimed } = attempt;
  const atStart = withTiming({ ...untimed, time: `${time} 00:00:01` }, deadline).timing;
  const isSame = !atStart || (atStart.secondsLate !== 0 && atStart.penaltyPercent === timing.penaltyPercent);
  return isSame ? undefined : holds.dayWithoutTime(time);
}

/** Canvas may know of neither an extension nor the grace period, so its LATE is compared with the class's due time. */
function contradictionHold({ time, timing, isLate }: Attempt, entrant: Entrant, { due }: Deadline): Hold | undefined {
  if (time === null || !timing || !isFromCanvas(entrant)) return undefined;
  if (isLate) return Date.parse(timing.submitted) <= Date.parse(due) ? holds.timeContradictsLate(time) : undefined;
  return timing.secondsLate ? holds.timeContradictsPunctual(time) : undefined;
}

function untimedHold(
  { time, unclearTime, isLate }: Attempt,
  entrant: Entrant,
  { unreadCells, expectsTime }: TimeContext,
): Hold | undefined {
  if (unclearTime) return holds.unclearTime(unclearTime);
  if (time !== null) return holds.unreadableTime(time);
  if (!isLate && isFromCanvas(entrant)) return undefined;
  const date = !expectsTime && unreadCells.find(({ text }) => looksLikeDate(text));
  if (date) return holds.possibleTime(date);
  if (isLate) return holds.lateWithoutTime();
  return expectsTime ? holds.missingTime() : holds.noTimes();
}

function describeOwnDeadline(own: Deadline, deadline: Deadline): readonly string[] {
  return [
    ...(own.due === deadline.due ? [] : [`Extension until ${describeTime(own.due, own.zone)}.`]),
    ...(own.latePenalty === deadline.latePenalty ? [] : [`For this submission, late work ${describePenalty(own)}.`]),
  ];
}

function describeAttempts(all: readonly Attempt[], counted: readonly Attempt[], entrant: Entrant): readonly string[] {
  const leftOut = counted.length > 0 ? all.filter((one) => !counted.includes(one)) : [];
  // Some systems list each file of an attempt separately.
  const count = new Set(leftOut.map(({ timing }) => timing?.submitted)).size;
  const what = leftOut[0]?.isAssignmentFolder ? leftOut.map(({ name }) => name).join(', ') : plural(count, 'attempt');
  const notes = count > 0 ? [`${what} after the due date left out.`] : [];
  const untimed = counted.filter(({ timing, hold }) => !timing && !hold);
  if (untimed.some(({ isLate }) => isLate))
    return [...notes, 'Marked as late by the course system, which gives no time: no penalty was applied here.'];
  return untimed.length > 0 && !isFromCanvas(entrant) ? [...notes, 'The submission time is unknown.'] : notes;
}

function isInGracePeriod({ timing }: Attempt, { due }: Deadline): boolean {
  return timing?.secondsLate === 0 && Date.parse(timing.submitted) > Date.parse(due);
}

function later(a: string, b: string): string {
  return Date.parse(b) > Date.parse(a) ? b : a;
}

export function countedAttempts(attempts: readonly Attempt[], latePenalty: number | null): readonly Attempt[] {
  if (latePenalty === null) return attempts.filter(({ timing }) => !timing?.secondsLate);
  // An attempt that can earn nothing must not replace an earlier one.
  const earning = attempts.filter(({ timing }) => timing?.penaltyPercent !== 100);
  return earning.length > 0 ? earning : attempts;
}

export function withTiming(attempt: Attempt, deadline: LatePolicy | undefined): Attempt {
  const at = attempt.time === null ? null : tryParseTime(attempt.time, deadline?.zone);
  if (!at) return attempt;
  if (!deadline) {
    const submitted = at.zone === null ? at.local : toIso(toInstant(at, at.zone));
    return { ...attempt, timing: { submitted, secondsLate: null, penaltyPercent: 0 } };
  }
  const time = inZone(toInstant(at, deadline.zone), deadline.zone);
  const secondsLate = (time.epochMilliseconds - Date.parse(deadline.due)) / 1000;
  if (secondsLate <= 60 * (deadline.graceMinutes ?? 0))
    return { ...attempt, timing: { submitted: toIso(time), secondsLate: 0, penaltyPercent: 0 } };
  // Calendar days, like those of an extension, so that a clock change doesn't start another.
  const days = countStartedDays(inZone(deadline.due, deadline.zone), time);
  const penaltyPercent = Math.min(100, days * (deadline.latePenalty ?? 0));
  return { ...attempt, timing: { submitted: toIso(time), secondsLate, penaltyPercent } };
}

/** Hours, minutes and seconds, which spreadsheets read as a duration. */
export function formatLateness(secondsLate: number): string {
  const lateness = Temporal.Duration.from({ seconds: Math.floor(secondsLate) });
  const { hours, minutes, seconds } = lateness.round({ largestUnit: 'hours' });
  return [hours, ...[minutes, seconds].map((part) => String(part).padStart(2, '0'))].join(':');
}

/**
 * Moves the extensions and penalties of renamed submissions to their new ids. Finds them by the course system's number,
 * or else by `earlierNames`, the authors' names by earlier id.
 */
export function followRenames(
  deadline: Deadline,
  entrants: readonly Entrant[],
  earlierNames: ReadonlyMap<string, string | undefined> = new Map(),
): Deadline {
  const follow = <Setting extends { readonly submission: string }>(setting: Setting): Setting => {
    if (entrants.some(({ id }) => id === setting.submission)) return setting;
    const number = /_(\d+)$/.exec(setting.submission)?.[1] ?? '';
    const byNumber = entrants.filter(({ senders }) => senders.some(({ ids }) => ids.includes(number)));
    const byName = entrants.filter(({ name }) => name !== undefined && name === earlierNames.get(setting.submission));
    const [only, another] = byNumber.length > 0 ? byNumber : byName;
    return only && !another ? { ...setting, submission: only.id } : setting;
  };
  const { extensions, penalties } = deadline;
  return { ...deadline, extensions: extensions.map(follow), ...(penalties && { penalties: penalties.map(follow) }) };
}

/** Sentences that say how the deadline was understood. */
export function describeDeadline(deadline: Deadline): readonly string[] {
  const { due, zone, graceMinutes, isAllLate, extensions, penalties = [] } = deadline;
  return [
    `Due ${describeTime(due, zone)}. Submission times without a zone are read in this zone. Late work ${describePenalty(deadline)}.`,
    ...(graceMinutes ? [describeGrace(graceMinutes)] : []),
    ...(isAllLate ? ['All files of a late submission have the time of its last change.'] : []),
    ...extensions.map((one) => `Extension for ${one.submission}: until ${describeTime(one.due, zone)}.`),
    ...penalties.map((one) => `Late work of ${one.submission} ${describePenalty(one)}.`),
  ];
}

function describeGrace(minutes: number): string {
  const length = minutes % 60 === 0 ? plural(minutes / 60, 'hour') : plural(minutes, 'minute');
  return `Grace period: ${length}, also after an extension. Beyond it, lateness counts from the due time.`;
}

function describePenalty({ latePenalty }: Pick<Deadline, 'latePenalty'>): string {
  return latePenalty === null ? 'is not graded' : `loses ${latePenalty}% per started day`;
}
