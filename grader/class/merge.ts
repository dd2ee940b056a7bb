import { plural } from '../support/plural.ts';
import type { ClassSettings } from './settings.ts';
import { dealtTo } from './shard.ts';
import { isTestedBy, readCurrent, type StoredSubmission } from './stored.ts';

/** A folder of results. */
export interface Part {
  /** What it is called to whoever named it. */
  readonly name: string;
  readonly out: string;
  readonly settings: ClassSettings;
}

interface Merged {
  readonly settings: ClassSettings;
  readonly submissions: readonly StoredSubmission[];
}

const NAMED_MAX = 5;

/** Puts the parts of a class together; or says, in sentences, why they are not one class, whole and graded alike. */
export async function mergeParts(
  parts: readonly Part[],
  suites: ReadonlyMap<string, string>,
): Promise<Merged | { readonly problems: readonly string[] }> {
  const [first] = parts;
  if (!first) return { problems: ['There is nothing to merge.'] };
  const disagreements = parts.slice(1).flatMap((part) => disagreementOf(first, part));
  if (disagreements.length > 0) return { problems: disagreements };
  const misdealt = shardProblems(parts);
  if (misdealt.length > 0) return { problems: misdealt };
  const problems: string[] = [];
  const submissions: StoredSubmission[] = [];
  for (const part of parts) {
    const ids = dealtTo(part.settings.shard, part.settings.submissions);
    const found = await readCurrent(part.out, part.settings);
    const done = new Set(found.map(({ id }) => id));
    const open = ids.filter((id) => !done.has(id));
    submissions.push(...found);
    if (open.length > 0)
      problems.push(
        `${part.name} is not finished: ${named(open)} ${open.length === 1 ? 'has' : 'have'} no result. Run its command again; it resumes where it stopped.`,
      );
    const others = found.filter((one) => !isTestedBy(suites, one));
    if (others.length > 0)
      problems.push(
        `${part.name} was graded by another version of the workbook (${named(others.map(({ id }) => id))}). Grade it with this one.`,
      );
  }
  return problems.length > 0 ? { problems } : { settings: { ...first.settings, shard: null }, submissions };
}

/** What must be the same in all parts, or points would mean different things. */
function disagreementOf(first: Part, other: Part): readonly string[] {
  const differs = (key: keyof ClassSettings): boolean =>
    JSON.stringify(first.settings[key]) !== JSON.stringify(other.settings[key]);
  if (differs('firstSeed'))
    return [
      `${first.name} was graded from seed ${first.settings.firstSeed}, ${other.name} from seed ${other.settings.firstSeed}. Give all parts one --seed.`,
    ];
  if (differs('seeds')) return [`${first.name} and ${other.name} were graded with different --seeds.`];
  if (differs('tasks')) return [`${first.name} and ${other.name} were graded for different --tasks.`];
  if (differs('deadline'))
    return [
      `${first.name} and ${other.name} have different deadlines. Give all parts the same --due with a zone, and the same --late-penalty.`,
    ];
  if (differs('roster'))
    return [`${first.name} and ${other.name} were graded with different --people, --teams or --column.`];
  if (differs('submissions') || differs('refused') || differs('entrantPrints'))
    return [
      `${first.name} and ${other.name} were graded from different submissions. Give each shard the whole folder.`,
    ];
  return [];
}

function shardProblems(parts: readonly Part[]): readonly string[] {
  const [{ settings: { shard = null } = {} } = {}] = parts as readonly Partial<Part>[];
  const whole = parts.find(({ settings }) => settings.shard === null);
  if (whole) return parts.length === 1 ? [] : [`${whole.name} already contains the whole class.`];
  const of = shard?.of ?? 1;
  const wrong = parts.filter(({ settings }) => settings.shard?.of !== of);
  if (wrong.length > 0)
    return [
      `The parts have different shard counts: ${parts.map(({ name, settings }) => `${name} is ${settings.shard?.index}/${settings.shard?.of}`).join(', ')}.`,
    ];
  return Array.from({ length: of }, (_, i) => i + 1).flatMap((index) => {
    const names = parts.filter(({ settings }) => settings.shard?.index === index).map(({ name }) => name);
    if (names.length === 0) return [`Part ${index}/${of} is missing: grade it with --shard ${index}/${of}.`];
    return names.length === 1 ? [] : [`Part ${index}/${of} was given more than once: ${names.join(', ')}.`];
  });
}

function named(ids: readonly string[]): string {
  return ids.length <= NAMED_MAX
    ? ids.join(', ')
    : `${ids.slice(0, NAMED_MAX).join(', ')} and ${plural(ids.length - NAMED_MAX, 'other')}`;
}
