import type { Download } from '../../../class/uploads/download.ts';
import { fileNameKey } from '../../../class/file-name-key.ts';
import { sortAndTruncate } from '../../../class/list-names.ts';
import { findMembersNamed } from '../../../class/marking/manual-marks.ts';
import {
  findOthersAffected,
  findOthersDisplaced,
  withEarlierFingerprints,
} from '../../../class/grading/partial-regrade.ts';
import type { ClassPlan } from '../../../class/grading/plan-class.ts';
import type { ClassSettings } from '../../../class/storage/settings.ts';
import { escapeText } from '../../../support/escape.ts';
import { plural } from '../../../support/plural.ts';
import { UsageError } from '../../../support/usage-error.ts';

/** Returns the ids of the submissions that `--only` names: by their own id, or else by a file or an author. */
export function findSubmissions(
  download: Download,
  { entrants, members = [] }: ClassPlan,
  argument: string,
): readonly string[] {
  const matches = (...names: readonly (string | undefined)[]): boolean =>
    names.some((name) => name && fileNameKey(name) === fileNameKey(argument));
  const exact = entrants.find(({ id }) => matches(id));
  if (exact) return [exact.id];
  // Search both lists, because the plan replaces the downloaded names with those on the roster. `senders` are the
  // authors as the course system names them.
  const byFile = [...download.entrants, ...entrants].filter(({ name, senders, attempts }) =>
    matches(name, ...[...senders, ...attempts].map((one) => one.name)),
  );
  const byAuthor = findMembersNamed(members, argument);
  return [...new Set([...byFile.map(({ id }) => id), ...byAuthor.flatMap(({ submission }) => submission ?? [])])];
}

/** Keeps the results of everybody else. Throws a UsageError if the options or the download would change them. */
export function confineToSelected(
  only: readonly string[],
  settings: ClassSettings,
  earlier: ClassSettings,
  download: Download,
): ClassSettings {
  const affected = findOthersAffected(only, settings, earlier, download);
  if (affected.length > 0)
    throw new UsageError(
      `With --only, nothing may change for others, but these options would affect ${plural(affected.length, 'other submission')}, such as ${affected[0]}. Leave out --only, or the option that differs from the last run.`,
    );
  const displaced = findOthersDisplaced(only, settings, earlier);
  if (displaced.length > 0)
    throw new UsageError(
      escapeText(
        `With --only, nothing may change for others, but the submissions of ${sortAndTruncate(displaced).join(', ')} are missing or not the ones graded before. Nothing was changed. Check that the submissions and --out belong to the same assignment. If they do, run without --only first.`,
      ),
    );
  return withEarlierFingerprints(only, settings, earlier);
}
