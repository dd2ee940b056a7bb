import { formatList, plural } from '../../../base/text/grammar.ts';
import { isEqual } from '../../../harness/kernel/plain.ts';
import { getOwn, type ByTask } from '../../progress/task-records.ts';
import { answerKey } from '../../progress/weak-spots.ts';
import type { Records } from '../../study/records.ts';
import { ratingsOf } from '../../study/review.ts';

export interface ImportChanges {
  /** How many of each thing were new. A site's versions are a workbook's backups. */
  readonly counts: Readonly<Partial<Record<'file' | 'version' | 'backup' | 'fuzz seed', number>>>;
  readonly before: Records;
  readonly after: Records;
}

/** Names what an import has added, for the terminal and the site. What was there before doesn't count. */
export function summarizeImport({ counts, before, after }: ImportChanges): string {
  const counted = (count: number, noun: string): readonly string[] => (count > 0 ? [plural(count, noun)] : []);
  const added = (keysOf: (records: Records) => readonly string[]): number =>
    new Set(keysOf(after)).difference(new Set(keysOf(before))).size;
  const parts = [
    ...Object.entries(counts).flatMap(([noun, count]) => counted(count, noun)),
    ...(hasNewPoints(before, after) ? ['points'] : []),
    ...(isEqual(before.hints, after.hints) ? [] : ['hint levels']),
    ...counted(added(quizAnswerKeys), 'quiz answer'),
    ...counted(added(ratingKeys), 'card rating'),
    ...counted(added(puzzleKeys), 'puzzle score'),
    ...counted(added(mistakeKeys), 'recorded mistake'),
  ];
  return parts.length > 0 ? `Imported ${formatList(parts)}.` : 'Nothing new was imported.';
}

/** A replaced file may also lose its points, which imports none. */
function hasNewPoints(before: Records, after: Records): boolean {
  return Object.entries(after.progress).some(([task, { best, last }]) => {
    const known = getOwn(before.progress, task) ?? { best: 0, last: 0 };
    return best > known.best || (last > 0 && last !== known.last);
  });
}

function keysByTask<Entry>(entries: ByTask<Entry>, keysOf: (entry: Entry) => readonly string[]): readonly string[] {
  return Object.entries(entries).flatMap(([task, entry]) => keysOf(entry).map((key) => `${task} ${key}`));
}

function quizAnswerKeys({ practice }: Records): readonly string[] {
  return keysByTask(practice, ({ answers }) => answers.map(answerKey));
}

function ratingKeys({ interview }: Records): readonly string[] {
  return keysByTask(interview, (reviews) =>
    Object.entries(reviews).flatMap(([slug, review]) => ratingsOf(review).map(({ at }) => `${slug} ${at}`)),
  );
}

function puzzleKeys({ puzzles }: Records): readonly string[] {
  return keysByTask(puzzles, (scores) => Object.entries(scores).map(([name, steps]) => `${name} ${steps}`));
}

function mistakeKeys({ practice }: Records): readonly string[] {
  return keysByTask(practice, ({ mistakes, named }) => Object.keys({ ...mistakes, ...named }));
}
