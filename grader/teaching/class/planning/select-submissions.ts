import type { Download } from '../uploads/download.ts';
import { fileNameKey } from '../file-name-key.ts';
import { sortAndTruncate } from '../list-names.ts';
import { findMembersNamed } from '../marking/manual-marks.ts';
import { findOthersAffected, findOthersDisplaced, withEarlierFingerprints } from '../grading/partial-regrade.ts';
import type { ClassPlan } from '../grading/plan-class.ts';
import { selectShard } from '../../../base/shard.ts';
import { suggestNames } from '../grading/suggest-names.ts';
import type { ClassSettings } from '../storage/settings.ts';
import { escapeText } from '../../../base/text/escape.ts';
import { plural } from '../../../base/text/grammar.ts';
import { UsageError } from '../../../base/usage-error.ts';
import type { ClassArguments } from './class-arguments.ts';

interface Selection {
  /** The submissions that `--only` names, in any shard. Null without that option. */
  readonly only: readonly string[] | null;
  /** The submissions to grade. */
  readonly selectedIds: readonly string[];
  /** `only` has the submissions of all members of one Moodle team. */
  readonly isTeam: boolean;
}

/** Applies `--shard` and `--only`. Throws a UsageError if `--only` leaves nothing to do. */
export function selectSubmissions(
  args: ClassArguments,
  download: Download,
  shard: ClassSettings['shard'],
  matchToRoster: () => ClassPlan,
): Selection {
  const inShard = selectShard(shard, download.entrants).map(({ id }) => id);
  if (args.only === undefined && args.acceptTime)
    throw new UsageError('--accept-time needs one submission. Name it with --only.');
  if (args.only === undefined) return { only: null, selectedIds: inShard, isTeam: false };
  if (Array.isArray(args.only))
    throw new UsageError('--only can be given only once. Run the command for each student.');
  const plan = matchToRoster();
  const named = findSubmissions(download, plan, args.only);
  // A team shares its deadline, but a member may have a mark or an appeal of their own.
  const setsDeadline = (args.due ?? args.latePenalty) !== undefined && args.settings === undefined;
  const team =
    named.length === 0
      ? findTeamNamed(plan, args.only)
      : setsDeadline && named.length === 1 && plan.teamSubmissions?.get(named[0] ?? '');
  const only = team || named;
  const selectedIds = inShard.filter((id) => only.includes(id));
  // A student without a submission can still get a mark.
  if (selectedIds.length > 0 || args.mark !== undefined) return { only, selectedIds, isTeam: Boolean(team) };
  const advice = only.length > 0 ? ' It is in another shard.' : suggestNames(args.only, plan);
  throw new UsageError(escapeText(`${args.folder} has no submission \`${args.only}\`.${advice}`));
}

function findTeamNamed({ members = [], teamSubmissions }: ClassPlan, name: string): readonly string[] | undefined {
  const member = members.find(
    ({ group, submission }) => fileNameKey(group) === fileNameKey(name) && teamSubmissions?.has(submission ?? ''),
  );
  return teamSubmissions?.get(member?.submission ?? '');
}

/** Returns the ids of the submissions that `--only` names: by their own id, or else by a file or an author. */
function findSubmissions(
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
