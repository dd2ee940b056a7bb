import { shortId } from '../../../grading/workbook/task-names.ts';
import { holds, type Hold } from '../marking/holds.ts';
import type { StoredSubmission, TimedCode } from '../storage/stored.ts';
import type { Attempt, LatePolicy } from '../uploads/attempt.ts';
import { isWritten, type Copy } from '../uploads/find-copies.ts';
import type { Version } from '../uploads/order-versions.ts';
import { tryParseTime } from './dates.ts';
import { countedAttempts, withTiming } from './deadline.ts';
import {
  codeHashOf,
  includesCopy,
  isCopyOf,
  isSameFile,
  isSameTime,
  localTimeOf,
  PUNCTUAL,
  recordedTimeOf,
  timedCopyOf,
  type HandedInCode,
} from './timed-code.ts';

/*
 * Some downloads have only the last attempt, with one time for all files. A late file that stored results know from an
 * earlier time is therefore also entered as an attempt of that time. The usual rules for several attempts then apply.
 */

const SET_MARK = 'To change that, use --only and --mark.';
const NOTHING_CHANGED = `The submission time is later than in an earlier run, but no code has changed, so the earlier time counts. ${SET_MARK}`;

/** The files of a task at a time that the download no longer has. */
interface EarlierEntry {
  readonly code: TimedCode;
  /** The time, and its lateness under the current deadline. */
  readonly at: Pick<Attempt, 'time' | 'timing'>;
}

/** A late submission, combined with what stored results know about it. */
export interface Recalled {
  /** The attempts that count, oldest first. */
  readonly attempts: readonly Attempt[];
  /** The files of those attempts that have `isRecalled`. */
  readonly copies: readonly Copy[];
  readonly holds: readonly Hold[];
  /** The late files of the download. */
  readonly lateCopies: readonly Copy[];
  readonly entries: readonly EarlierEntry[];
  /** Lateness costs this submission something. */
  readonly isTimeRelevant: boolean;
}

/** Returns undefined if nothing is late, or no earlier time is known. */
export function recallEarlierTimes(
  handedIn: HandedInCode,
  timedCode: readonly TimedCode[],
  deadline: LatePolicy,
): Recalled | undefined {
  const late = handedIn.attempts.filter(({ timing }) => timing?.secondsLate);
  const [first] = late;
  const times = handedIn.attempts.flatMap((attempt) => recordedTimeOf(attempt, handedIn) ?? []);
  const gone = timedCode.filter(({ submitted }) => !times.some((time) => isSameTime(time, submitted)));
  if (!first || gone.length === 0) return undefined;

  const entries = gone
    .map((code) => ({ code, at: readEarlierTime(code.submitted, first, deadline) }))
    .sort((a, b) => compareInstants(a.at, b.at));
  const valid = entries.filter(({ code }) => !code.isCorrected);
  const lateCopies = handedIn.copies.filter((copy) => late.includes(copy.attempt) && isWritten(copy));
  const recalled = valid.flatMap(({ code, at }) =>
    late.flatMap(({ timing: _timing, hold: _hold, unclearTime: _unclearTime, ...upload }, i) => {
      const attempt: Attempt = { ...upload, ...at, isLate: false, isRecalled: true };
      return lateCopies
        .filter((copy) => copy.attempt === late[i] && includesCopy(code, copy) && compareInstants(at, copy.attempt) < 0)
        .map((copy): Copy => ({ ...copy, attempt }));
    }),
  );
  const all = [...new Set(recalled.map(({ attempt }) => attempt)), ...handedIn.attempts].sort(compareInstants);
  const attempts = countedAttempts(all, deadline.latePenalty);
  const counts = ({ attempt }: Copy): boolean => attempts.includes(attempt);
  const counted = [...recalled, ...handedIn.copies].filter((copy) => counts(copy) && isWritten(copy));
  const isTimeRelevant = deadline.latePenalty !== 0;
  const lost = isTimeRelevant ? findLostWork(valid, counted, deadline) : [];
  return {
    attempts,
    copies: recalled.filter(counts),
    holds: [
      ...lost.map(({ code }) => holds.lostEarlierFile(shortId(code.task), describeTime(code.submitted))),
      ...late.flatMap((attempt) => (attempts.includes(attempt) ? [] : (attempt.hold ?? []))),
    ],
    lateCopies,
    entries,
    isTimeRelevant,
  };
}

/** If the course system writes no zone, the stored local time is read again, since `--zone` may have been corrected. */
function readEarlierTime(submitted: string, current: Attempt, deadline: LatePolicy): EarlierEntry['at'] {
  if (submitted === PUNCTUAL) return { time: null };
  const time = tryParseTime(current.time ?? '', deadline.zone)?.zone ? submitted : localTimeOf(submitted);
  const { timing } = withTiming({ ...current, time }, deadline);
  return { time, ...(timing && { timing }) };
}

/** An attempt without a time comes first, like a punctual file of Canvas. */
function compareInstants(a: Pick<Attempt, 'timing'>, b: Pick<Attempt, 'timing'>): number {
  const instantOf = ({ timing }: Pick<Attempt, 'timing'>): number => (timing ? Date.parse(timing.submitted) : 0);
  return instantOf(a) - instantOf(b);
}

/** The percentage of its points that work with this timing loses. */
function lossOf({ timing }: Pick<Attempt, 'timing'>, { latePenalty }: LatePolicy): number {
  return timing?.secondsLate && latePenalty === null ? 100 : (timing?.penaltyPercent ?? 0);
}

/** Returns the entries whose files would make the mark, if the download still had them. */
function findLostWork(
  entries: readonly EarlierEntry[],
  counted: readonly Copy[],
  deadline: LatePolicy,
): readonly EarlierEntry[] {
  const earning = entries.filter(({ code, at }) => code.files?.length && lossOf(at, deadline) < 100);
  const lastByTask = new Map(earning.map((entry) => [entry.code.task, entry]));
  return [...lastByTask.values()].filter(({ code: { task, files = [] }, at }) => {
    const own = counted.filter((copy) => copy.task.id === task && lossOf(copy.attempt, deadline) < 100);
    const isReplaced = own.some(
      ({ attempt }) => !attempt.isRecalled && (!attempt.timing || compareInstants(attempt, at) > 0),
    );
    return !isReplaced && !files.every((file) => own.some((copy) => isCopyOf(file, task, copy)));
  });
}

/** Says which of the `counted` versions have an earlier time. */
export function describeEarlierTimes({ entries }: Recalled, counted: readonly Version[]): readonly string[] {
  return counted.map(timedCopyOf).flatMap((copy) => {
    const entry = copy.attempt.isRecalled && entries.find(({ at }) => at.time === copy.attempt.time);
    return entry
      ? `${shortId(copy.task.id)}: the same file was already handed in ${describeTime(entry.code.submitted)}, so that time counts.`
      : [];
  });
}

/** Returns a hold for each time that may be wrong, and a warning for each rule that decided a time. */
export function checkEarlierTimes(
  recalled: Recalled,
  counted: readonly Version[],
): { readonly holds: readonly Hold[]; readonly warnings: readonly string[] } {
  const { entries, lateCopies, copies, isTimeRelevant } = recalled;
  if (!isTimeRelevant) return { holds: [], warnings: [] };
  const timed = counted.map(timedCopyOf);
  const kept = timed.filter(({ attempt }) => attempt.isRecalled);
  const isKept = ({ task, path }: Copy): boolean => copies.some((copy) => copy.task === task && copy.path === path);
  const entriesOf = ({ task }: Copy): readonly EarlierEntry[] => entries.filter(({ code }) => code.task === task.id);
  const doubts: Hold[] = [];
  const warnings = new Set(kept.length > 0 && lateCopies.every(isKept) ? [NOTHING_CHANGED] : []);
  for (const copy of kept) {
    const id = shortId(copy.task.id);
    const later = entriesOf(copy).filter(({ code, at }) => !code.isCorrected && compareInstants(at, copy.attempt) > 0);
    if (later.some(({ code }) => code.files?.length && !includesCopy(code, copy)))
      warnings.add(`${id} was replaced, and then changed back. It keeps its first time. ${SET_MARK}`);
    const isLaterPart = (part: Copy): boolean =>
      Boolean(copy.task.own?.some((one) => one.id === part.task.id)) && compareInstants(part.attempt, copy.attempt) > 0;
    if (timed.some(isLaterPart)) doubts.push(holds.runsLaterCode(id));
  }
  for (const copy of lateCopies.filter((one) => !kept.some(({ task }) => task === one.task))) {
    const earlier = entriesOf(copy).filter(({ at }) => isPenalizedLess(at, copy.attempt));
    const corrected = earlier.find(({ code }) => code.isCorrected && includesCopy(code, copy));
    const similar = earlier.find(({ code }) =>
      code.files?.some(({ codeHash }) => codeHash !== undefined && codeHash === copy.facts?.codeHash),
    );
    if (corrected)
      warnings.add(
        `The roster's new time counts as a correction, because no code has changed. If the same files were already handed in ${describeTime(corrected.code.submitted)}, enter that time again.`,
      );
    else if (similar)
      doubts.push(holds.similarEarlierFile(shortId(copy.task.id), describeTime(similar.code.submitted)));
  }
  return { holds: doubts, warnings: [...warnings] };
}

/** Work that is left out has no `penaltyPercent`, so only punctual work is better. */
function isPenalizedLess({ timing: a }: Pick<Attempt, 'timing'>, { timing: b }: Pick<Attempt, 'timing'>): boolean {
  return !a?.secondsLate || a.penaltyPercent < (b?.penaltyPercent ?? 0);
}

/** Returns holds for the tasks that a result may penalize wrongly, because it was graded without knowing `earlier`. */
export function findUnknownEarlierTimes(stored: StoredSubmission, earlier: readonly TimedCode[]): readonly Hold[] {
  const { timedCode = [], tasks, tooLate, lateTasks = [] } = stored;
  if (!tooLate && lateTasks.length === 0 && !tasks.some(({ timing }) => timing?.penaltyPercent)) return [];
  const matters = ({ task, submitted, files = [], isCorrected }: TimedCode): boolean => {
    const own = timedCode.filter((code) => code.task === task);
    if (isCorrected || own.some((code) => isSameTime(code.submitted, submitted))) return false;
    const graded = tasks.find(({ result }) => result.task === task);
    if (graded && !graded.isStarter && !graded.timing?.penaltyPercent) return false;
    const current = own.flatMap((code) => code.files ?? []);
    return files.some(
      (file) =>
        !graded ||
        graded.isStarter ||
        (file.codeHash !== undefined && file.codeHash === codeHashOf(stored, task)) ||
        current.some((other) => isSameFile(other, file)),
    );
  };
  return earlier.some(matters) ? [holds.unknownEarlierTime()] : [];
}

function describeTime(submitted: string): string {
  return submitted === PUNCTUAL ? 'on time' : `at ${localTimeOf(submitted).replace('T', ' ')}`;
}
