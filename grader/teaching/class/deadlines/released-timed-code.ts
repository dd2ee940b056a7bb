import type { KnownFile, StoredSubmission, StoredTask, TimedCode } from '../storage/stored.ts';
import type { Copy } from '../uploads/find-copies.ts';
import { knownFileOf, PUNCTUAL, textHashOf, type HandedInCode } from './timed-code.ts';

/** Whether a result with this fingerprint was graded from exactly the text of `copy`. */
export type IsGradedText = (graded: Pick<StoredTask, 'suites' | 'print'>, copy: Copy) => boolean;

/**
 * Returns a result's `timedCode`, completing what earlier releases didn't store: 1.3.0 has no `files`, and its
 * predecessors have only each task's time and fingerprints. Those are compared with the files of the download.
 */
export function timedCodeOf(
  stored: StoredSubmission,
  { copies, isFromCanvas }: Omit<HandedInCode, 'attempts'> = { copies: [], isFromCanvas: false },
  isGradedText: IsGradedText = () => false,
): readonly TimedCode[] {
  const { timedCode = [], tasks, compared = [], isMarkedLate } = stored;
  if (timedCode.some(({ files }) => files)) return timedCode;
  const inferred = tasks.flatMap((graded): readonly TimedCode[] => {
    const { result, timing, suites, codeHash } = graded;
    const submitted = timing?.submitted ?? (isFromCanvas && !isMarkedLate ? PUNCTUAL : undefined);
    if (submitted === undefined || (timing && timedCode.length > 0)) return [];
    const own = copies.filter(({ task }) => task.id === result.task);
    const isUnchanged = (copy: Copy): boolean =>
      (codeHash !== undefined && copy.facts?.codeHash === codeHash) ||
      [graded, ...compared].some(({ print }) => isGradedText({ suites, print }, copy));
    const unchanged = own.filter(isUnchanged);
    const firstHashes = unchanged.length > 0 ? [...new Set(unchanged.map(textHashOf))] : codeHash && [codeHash];
    return firstHashes
      ? [{ task: result.task, submitted, firstHashes, files: filesOf(graded, own, isGradedText) }]
      : [];
  });
  const completed = timedCode.map((code): TimedCode => {
    const { task, firstHashes, countedHash = '' } = code;
    const graded = tasks.find(({ result }) => result.task === task);
    const own = copies.filter((copy) => copy.task.id === task);
    const files = firstHashes.flatMap((textHash): readonly KnownFile[] => {
      const copy = own.find((one) => textHashOf(one) === textHash);
      if (copy) return copy.facts?.isStarter ? [] : [knownFileOf(copy)];
      if (!graded || textHash !== countedHash) return [{ textHash }];
      return filesOf(graded, own, isGradedText).map((file) => ({ textHash, ...file }));
    });
    return { ...code, files };
  });
  return [...completed, ...inferred];
}

/** A change that `codeHash` ignores can't have improved on full points. */
function filesOf(graded: StoredTask, copies: readonly Copy[], isGradedText: IsGradedText): readonly KnownFile[] {
  const { result, codeHash, isStarter } = graded;
  if (isStarter) return [];
  const isSolvedCode = ({ facts }: Copy): boolean =>
    facts !== undefined && facts.codeHash === codeHash && result.points === result.maxPoints;
  const same = copies.find((copy) => isGradedText(graded, copy)) ?? copies.find(isSolvedCode);
  return [same ? knownFileOf(same) : { ...(codeHash !== undefined && { codeHash }) }];
}
