import type { Task } from '../../../grading/results/model.ts';
import { maxPointsOf } from '../../../grading/results/points.ts';
import { followRenames } from '../deadlines/deadline.ts';
import type { Download } from '../uploads/download.ts';
import { findMarkColumn } from '../roster/gradebook-column.ts';
import { groupBy } from '../../../base/group-by.ts';
import { findManualMark, identifiersOf } from '../marking/manual-marks.ts';
import { planClass } from './plan-class.ts';
import { UNKNOWN_PRINT, type ClassSettings, type Member } from '../storage/settings.ts';
import { readStored } from '../storage/stored.ts';

/* Confines a run with `--only` to the selected submissions. */

/** Whether `out` has results of unselected submissions. */
export async function hasOtherResults(out: string, only: readonly string[], earlier: ClassSettings): Promise<boolean> {
  for (const id of earlier.submissions) if (!only.includes(id) && (await readStored(out, id))) return true;
  return false;
}

/** Returns a task whose maximum differs from that of a stored result, which would then be scaled wrongly. */
export async function findRescaledTask(
  out: string,
  { submissions }: ClassSettings,
  tasks: readonly Task[],
): Promise<Task | undefined> {
  for (const id of submissions)
    for (const { result } of (await readStored(out, id))?.tasks ?? []) {
      const task = tasks.find((one) => one.id === result.task);
      if (task && maxPointsOf([task]) !== result.maxPoints) return task;
    }
  return undefined;
}

/** Returns the other submissions whose marks would depend on different settings than in the earlier run. */
export function findOthersAffected(
  only: readonly string[],
  settings: ClassSettings,
  earlier: ClassSettings,
  download: Download,
): readonly string[] {
  // Both use today's download, so that only the settings differ.
  const deadline = earlier.deadline && followRenames(earlier.deadline, download.entrants);
  const before = markInputsOf({ ...earlier, ...planClass(download, { ...earlier, deadline }) });
  const after = markInputsOf(settings);
  return settings.submissions.filter((id) => !only.includes(id) && before.get(id) !== after.get(id));
}

/** Names the others who would lose a result or mark because the download differs from that of the earlier run. */
export function findOthersDisplaced(
  only: readonly string[],
  settings: ClassSettings,
  { submissions, members = [], manualMarks = [] }: ClassSettings,
): readonly string[] {
  const current = groupBy(settings.members ?? [], identifiersOf);
  const isDisplaced = (member: Member): boolean => {
    const now = identifiersOf(member)
      .map((key) => current.get(key))
      .find((found) => found?.length === 1)?.[0];
    if (only.some((id) => id === member.submission || id === now?.submission)) return false;
    if (!now) return member.submission !== null && !settings.submissions.includes(member.submission);
    const hasMoved = now.submission !== member.submission;
    if (findManualMark(manualMarks, members, member, member.submission)) return hasMoved;
    return member.submission !== null && (hasMoved || (!member.holds?.length && Boolean(now.holds?.length)));
  };
  return [
    ...members.filter(isDisplaced).map((member) => member.name || identifiersOf(member).join(' ')),
    ...submissions.filter((id) => !settings.submissions.includes(id) && !members.some((one) => one.submission === id)),
  ];
}

/** Returns, by submission, a text that changes whenever a setting behind its mark does. */
function markInputsOf({
  submissions,
  entrantPrints,
  members = [],
  roster,
  weights,
  omittedTests,
}: ClassSettings): ReadonlyMap<string, string> {
  const column = roster && findMarkColumn(roster);
  const scale = column && 'column' in column ? [column.table.header[column.column], column.maximum] : null;
  const authors = groupBy(members, ({ submission }) => [submission ?? '']);
  return new Map(
    submissions.map((id, i) => {
      const people = authors.get(id)?.map((member) => [member.id, member.login, member.holds]);
      return [id, JSON.stringify([entrantPrints[i], people, scale, weights, omittedTests])];
    }),
  );
}

/** Keeps the unselected submissions' fingerprints, so that their results stay valid even if their files change. */
export function withEarlierFingerprints(
  only: readonly string[],
  settings: ClassSettings,
  earlier: ClassSettings,
): ClassSettings {
  const fingerprints = new Map(earlier.submissions.map((id, i) => [id, earlier.entrantPrints[i]]));
  const entrantPrints = settings.submissions.map(
    (id, i) => (only.includes(id) ? undefined : fingerprints.get(id)) ?? settings.entrantPrints[i] ?? UNKNOWN_PRINT,
  );
  return { ...settings, entrantPrints };
}
