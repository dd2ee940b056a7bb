import type { SuiteOptions } from '../../../harness/suite/binding.ts';
import { recallEarlierTimes, type Recalled } from '../deadlines/earlier-times.ts';
import { timedCodeOf, type IsGradedText } from '../deadlines/released-timed-code.ts';
import { isSameEntry, listTimedCode, withCorrections, withEarlierCode } from '../deadlines/timed-code.ts';
import { sum } from '../../../base/arithmetic.ts';
import { fingerprintResult, fingerprintTaskFiles } from '../storage/fingerprint.ts';
import { hasSameAuthors, type StoredSubmission, type TimedCode } from '../storage/stored.ts';
import { allAttemptsOf, type Attempt } from '../uploads/attempt.ts';
import { isFromCanvas, type Entrant } from '../uploads/download.ts';
import { findCopies, isWritten, type Findings, type SearchScope } from '../uploads/find-copies.ts';
import { assembleSubmission, type Submission } from '../uploads/read-submission.ts';
import { withSources } from './with-sources.ts';

/** A submission whose unchanged files have the times that earlier runs recorded. */
export interface TimedSubmission extends Submission {
  /** The attempts that count, oldest first. */
  readonly attempts: readonly Attempt[];
  readonly timedCode: readonly TimedCode[];
  readonly recalled: Recalled | undefined;
  /** Ids of the assigned tasks that have code only in attempts that are left out for being late. */
  readonly lateTasks: readonly string[];
  readonly hasSharedTime: boolean;
  readonly taskFiles: Readonly<Record<string, string>>;
}

interface Context {
  readonly scope: SearchScope;
  readonly assigned: readonly string[];
  readonly options: SuiteOptions;
  /** Earlier results, by precedence. Those of other authors are ignored. */
  readonly history: readonly StoredSubmission[];
  /** From `--accept-time`: ignores the code that earlier runs recorded for the current submission times. */
  readonly acceptsTime: boolean;
}

export async function readWithHistory(
  entrant: Entrant,
  { scope, assigned, options, history, acceptsTime }: Context,
): Promise<TimedSubmission> {
  const { lateWork } = entrant;
  const found = new Map<Attempt, Findings>();
  for (const attempt of allAttemptsOf(entrant)) found.set(attempt, await findCopies(attempt, scope));
  const copies = [...found.values()].flatMap((findings) => findings.copies);
  const handedIn = { attempts: [...found.keys()], copies, isFromCanvas: isFromCanvas(entrant) };

  const sourceOf = (id: string): string | undefined => copies.findLast(({ task }) => task.id === id)?.source;
  const isGradedText: IsGradedText = ({ suites, print }, { task, source }) =>
    fingerprintResult(withSources(task, source, sourceOf), suites, options) === print;
  const earlier = history
    .filter((stored) => hasSameAuthors(stored, entrant))
    .flatMap((stored) => timedCodeOf(stored, handedIn, isGradedText));
  const wanted = [...scope.wanted.keys()].map(({ id }) => id);
  const current = listTimedCode(handedIn, wanted);
  const remembered = earlier.filter((code) => !acceptsTime || !current.some((one) => isSameEntry(one, code)));
  const timedCode = withEarlierCode(current, withCorrections(remembered, handedIn));

  const relevantCode = timedCode.filter(({ task }) => wanted.includes(task));
  const recalled = lateWork && recallEarlierTimes(handedIn, relevantCode, lateWork.deadline);
  const attempts = recalled?.attempts ?? entrant.attempts;
  const findings = attempts.map(
    (attempt): Findings =>
      found.get(attempt) ?? {
        copies: recalled?.copies.filter((copy) => copy.attempt === attempt) ?? [],
        doubts: [],
        others: [],
        fileCount: 0,
        taskFiles: [],
      },
  );
  const submission = assembleSubmission(entrant, findings, scope, assigned);
  const lateTasks = assigned.filter(
    (id) =>
      copies.some((copy) => copy.task.id === id && isWritten(copy)) &&
      !submission.tasks.some(({ task }) => task.id === id),
  );
  return {
    ...submission,
    holds: [...submission.holds, ...(recalled?.holds ?? [])],
    attempts,
    timedCode,
    recalled,
    lateTasks,
    hasSharedTime: entrant.isTimeFromRoster === true && isLateTimeShared(found, recalled),
    taskFiles: fingerprintTaskFiles([...found.values()]),
  };
}

/**
 * Whether the course system's time of the last change is late, and may not be the time of some task's file. A time that
 * the instructor has entered applies to all files.
 */
function isLateTimeShared(found: ReadonlyMap<Attempt, Findings>, recalled: Recalled | undefined): boolean {
  const late = [...found].flatMap(([{ timing, isTimeEntered }, findings]) =>
    timing?.secondsLate && !isTimeEntered ? findings : [],
  );
  if (sum(late.map(({ fileCount }) => fileCount)) < 2) return false;
  const undated = late
    .flatMap(({ copies }) => copies)
    .filter((copy) => isWritten(copy) && !recalled?.copies.some(({ path }) => path === copy.path));
  // If an earlier run saw the submission, the only task that has changed since is taken for the last change.
  return new Set(undated.map(({ task }) => task)).size > (recalled ? 1 : 0);
}
