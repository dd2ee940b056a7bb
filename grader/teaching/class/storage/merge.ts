import { plural } from '../../../base/text/grammar.ts';
import { findUnknownEarlierTimes } from '../deadlines/earlier-times.ts';
import { timedCodeOf } from '../deadlines/released-timed-code.ts';
import { withEarlierCode } from '../deadlines/timed-code.ts';
import { withoutInferredTotal } from '../marking/mark-totals.ts';
import type { FingerprintsFor } from './earlier-results.ts';
import { compareAssignments, signsOfOtherAssignment } from './other-assignment.ts';
import type { ClassSettings } from './settings.ts';
import { selectShard } from '../../../base/shard.ts';
import { hasSameAuthors, isTestedBy, readCurrent, type StoredSubmission } from './stored.ts';

/** The results folder of one shard, a subset of the class that was graded separately. */
export interface ShardFolder {
  /** The folder as the user wrote it, for messages. */
  readonly name: string;
  readonly out: string;
  readonly settings: ClassSettings;
}

interface Merged {
  readonly settings: ClassSettings;
  readonly submissions: readonly StoredSubmission[];
}

const LISTED_IDS_MAX = 5;
const ONLY_SHARDS =
  "`merge` combines only the parts of one assignment that were graded with --shard. For a term's marks, use each folder's scores.csv or your gradebook.";

/**
 * Combines the shards of a class. Returns problems instead if any are missing, unfinished or graded with different
 * settings or tests.
 */
export async function mergeShards(
  shardFolders: readonly ShardFolder[],
  fingerprintsFor: FingerprintsFor,
): Promise<Merged | { readonly problems: readonly string[] }> {
  const [first] = shardFolders;
  if (!first) return { problems: ['There is nothing to merge.'] };
  const disagreements = shardFolders.slice(1).flatMap((shardFolder) => compareSettings(first, shardFolder));
  if (disagreements.length > 0) return { problems: [...new Set(disagreements)] };
  const coverageProblems = shardProblems(shardFolders);
  if (coverageProblems.length > 0) return { problems: coverageProblems };
  const problems: string[] = [];
  const submissions: StoredSubmission[] = [];
  for (const shardFolder of shardFolders) {
    const ids = selectShard(shardFolder.settings.shard, shardFolder.settings.submissions);
    const found = await readCurrent(shardFolder.out, shardFolder.settings);
    const done = new Set(found.map(({ id }) => id));
    const pendingIds = ids.filter((id) => !done.has(id));
    submissions.push(...found);
    if (pendingIds.length > 0)
      problems.push(
        `${shardFolder.name} is not finished: ${formatIds(pendingIds)} ${pendingIds.length === 1 ? 'has' : 'have'} no result. Run its command again; it resumes where it stopped.`,
      );
    // The parts must agree on the version of Node.js. This machine's doesn't matter, since it runs no code.
    const suiteFingerprints = await fingerprintsFor(submissions.find(({ tasks }) => tasks.length > 0));
    const outdated = found.filter((one) => !isTestedBy(suiteFingerprints, one));
    if (outdated.length > 0)
      problems.push(
        `${shardFolder.name} was graded by another version of the workbook (${formatIds(outdated.map(({ id }) => id))}), or on another major version of Node.js than the other results. Grade all parts with the same versions of both, and merge them with that workbook.`,
      );
  }
  return problems.length > 0 ? { problems } : { settings: { ...first.settings, shard: null }, submissions };
}

/** Adds the times of the results that a merge replaces. A shard that was graded without `--settings` lacks them. */
export function withReplacedResults(stored: StoredSubmission, replaced: readonly StoredSubmission[]): StoredSubmission {
  const earlier = replaced.filter((one) => hasSameAuthors(one, stored)).flatMap((one) => timedCodeOf(one));
  const timedCode = withEarlierCode(stored.timedCode ?? [], earlier);
  const holds = [...(stored.holds ?? []), ...findUnknownEarlierTimes(stored, earlier)];
  return { ...stored, ...(holds.length > 0 && { holds }), ...(timedCode.length > 0 && { timedCode }) };
}

/** Reports the first differing setting that makes the marks of two shards incomparable. */
function compareSettings(first: ShardFolder, other: ShardFolder): readonly string[] {
  const differs = (key: keyof ClassSettings): boolean =>
    JSON.stringify(first.settings[key]) !== JSON.stringify(other.settings[key]);
  const whole = [first, other].find(({ settings }) => settings.shard === null);
  // Between shards with one seed, a single difference is more likely a mistyped option.
  const compare = whole || differs('firstSeed') ? compareAssignments : signsOfOtherAssignment;
  const signs = compare(first.settings, other.settings);
  if (signs.length > 0)
    return [
      `${first.name} and ${other.name} are different assignments: ${other.name} ${signs.join(', and ')}.`,
      ONLY_SHARDS,
    ];
  if (whole) return [`${whole.name} already contains the whole class.`, ONLY_SHARDS];
  if (differs('firstSeed'))
    return [
      `${first.name} was graded from seed ${first.settings.firstSeed}, ${other.name} from seed ${other.settings.firstSeed}. Give all parts one --seed.`,
    ];
  if (differs('seeds')) return [`${first.name} and ${other.name} were graded with different --seeds.`];
  if (differs('tasks')) return [`${first.name} and ${other.name} were graded for different --tasks.`];
  if (differs('weights') || differs('omittedTests'))
    return [`${first.name} and ${other.name} were graded with different --weights or --omit-test.`];
  if (differs('deadline'))
    return [
      `${first.name} and ${other.name} have different deadlines. Give all parts the same --due with a zone, and the same --late-penalty, --grace and --all-late.`,
    ];
  if (differs('roster'))
    return [`${first.name} and ${other.name} were graded with different --people, --teams or --column.`];
  // Each shard infers a mark's unknown total from its own results.
  const marksOf = ({ settings }: ShardFolder): string =>
    JSON.stringify(settings.manualMarks?.map(withoutInferredTotal));
  if (differs('takesBest') || differs('choices') || marksOf(first) !== marksOf(other))
    return [`${first.name} and ${other.name} were graded with different --take-best, --choose or --mark.`];
  // `entrantPrints` are fingerprints of each submission's names, attempts and due time.
  if (differs('submissions') || differs('refused') || differs('entrantPrints'))
    return [
      `${first.name} and ${other.name} were graded from different submissions. Give each shard the whole folder.`,
    ];
  return [];
}

function shardProblems(shardFolders: readonly ShardFolder[]): readonly string[] {
  const [{ settings: { shard = null } = {} } = {}] = shardFolders as readonly Partial<ShardFolder>[];
  if (!shard) return [];
  const shardCount = shard.of;
  const wrong = shardFolders.filter(({ settings }) => settings.shard?.of !== shardCount);
  if (wrong.length > 0)
    return [
      `The parts have different shard counts: ${shardFolders.map(({ name, settings }) => `${name} is ${settings.shard?.index}/${settings.shard?.of}`).join(', ')}.`,
    ];
  return Array.from({ length: shardCount }, (_, i) => i + 1).flatMap((index) => {
    const names = shardFolders.filter(({ settings }) => settings.shard?.index === index).map(({ name }) => name);
    if (names.length === 0)
      return [`Part ${index}/${shardCount} is missing: grade it with --shard ${index}/${shardCount}.`];
    return names.length === 1 ? [] : [`Part ${index}/${shardCount} was given more than once: ${names.join(', ')}.`];
  });
}

function formatIds(ids: readonly string[]): string {
  return ids.length <= LISTED_IDS_MAX
    ? ids.join(', ')
    : `${ids.slice(0, LISTED_IDS_MAX).join(', ')} and ${plural(ids.length - LISTED_IDS_MAX, 'other')}`;
}
