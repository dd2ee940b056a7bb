import { sortAndTruncate } from '../list-names.ts';
import { groupBy } from '../../../base/group-by.ts';
import type { PeopleIndex } from './people-index.ts';
import { describePerson, type Person } from './people.ts';
import { nameKey, PARTICIPANT } from './roster-table.ts';
import type { CourseSystem } from './system-names.ts';

/** An author of a submission, as named in the files downloaded from the course system. */
export interface Sender {
  /** Null for a file or folder that was named by hand or by GitHub. */
  readonly system: CourseSystem | null;
  /** A person's or group's name. Without `ids` it can be any label, such as a login. */
  readonly name: string;
  readonly ids: readonly string[];
}

export interface Identification {
  /** A `guess` yields to any `match` of the same person. In a `conflict`, nobody gets the mark. */
  readonly kind: 'match' | 'guess' | 'conflict' | 'unknown';
  /** The authors, or in a conflict the candidates. */
  readonly people: readonly Person[];
  /** The group for which Moodle says the work was submitted. */
  readonly team?: string;
  /** How the sender was identified. Defaults to the name or login. */
  readonly evidence?: string;
  readonly warning?: string;
}

/** Returns a function that finds a sender on the roster. It needs all senders to infer the download's naming scheme. */
export function createIdentifier(
  index: PeopleIndex,
  senders: readonly Sender[],
  rosterSystem: CourseSystem | null,
): (sender: Sender) => Identification {
  // A roster column called ID may hold any numbering. Trust it to hold a course system's ids only if that system
  // exported the roster, or if some sender matches one person by both id and name.
  const confirmed = senders.filter(
    (sender) => intersect(findByIds(index, sender), index.byName(sender.name)).length > 0,
  );
  const trusted = new Set([rosterSystem, ...confirmed.map(({ system }) => system)]);
  const labels = groupBy(
    senders.filter(({ ids }) => ids.length === 0),
    ({ system }) => [String(system)],
  );
  const prefixes = new Map([...labels].map(([system, all]) => [system, findPrefixes(index, all)]));
  return (sender) => {
    const found =
      sender.ids.length > 0
        ? identifyByIds(index, sender, trusted.has(sender.system))
        : identifyByLabel(index, sender, prefixes.get(String(sender.system)) ?? new Map());
    if (findByIds(index, sender).length > 0) return { evidence: 'the id', ...found };
    const isDoubtful = found.people.some(({ name }) => haveOtherAccents(name, sender.name));
    if (!isDoubtful || found.kind === 'conflict') return found;
    return {
      kind: 'conflict',
      people: found.people,
      warning: `\`${sender.name}\` has other accents than ${describeAll(found.people)}. Correct the roster or the submission's name.`,
    };
  };
}

/** Whether Canvas has replaced the author's name for anonymous grading. */
export function isAnonymous({ system, ids }: Sender): boolean {
  return system === 'canvas' && ids.length === 0;
}

/** Systems drop accents, but don't change them: Hưng and Hùng are different names. */
function haveOtherAccents(a: string, b: string): boolean {
  const accented = (name: string): readonly string[] =>
    name
      .normalize('NFD')
      .toLowerCase()
      .match(/\p{L}+\p{M}[\p{L}\p{M}]*/gu) ?? [];
  return accented(a).some((word) => !accented(b).includes(word) && accented(b).map(nameKey).includes(nameKey(word)));
}

function findByIds(index: PeopleIndex, { system, ids }: Sender): readonly Person[] {
  return [...new Set(ids.flatMap(system === 'gradescope' || system === null ? index.byId : index.bySystemId))];
}

function identifyByIds(index: PeopleIndex, sender: Sender, areIdsTrusted: boolean): Identification {
  const { system, ids } = sender;
  const byId = findByIds(index, sender);
  const groups =
    index.byName(sender.name).length > 0 || system === 'gradescope' ? [] : index.groupsNamed(sender.name, system);
  if (groups.length > 0) {
    // After a group's name, Canvas puts one member's id, and Moodle the group's own id.
    if (system !== 'canvas' || !areIdsTrusted || byId.length === 0) return matchGroup(sender.name, groups);
    const confirmed = groups.filter((members) => intersect(byId, members).length === byId.length);
    return confirmed.length > 0 ? matchGroup(sender.name, confirmed) : contradiction(sender, byId, groups.flat());
  }

  const { name, team } = system === 'moodle' ? splitTeam(index, sender.name, byId) : { name: sender.name };
  const byName = index.byName(name);
  const matchWithTeam = (people: readonly Person[]): Identification => ({
    ...matchOne(name, people),
    ...(team && { team }),
  });
  if (byId.length > 1 || (byId.length > 0 && byName.length > 0 && intersect(byId, byName).length === 0))
    return contradiction(sender, byId, byName);
  const [owner] = byId;
  if (owner) {
    // Moodle's group ids overlap with its participant numbers, so there the name must not be a group's.
    const isIdEnough = !owner.name && !(system === 'moodle' && index.hasGroups);
    if (byName.length > 0 || isIdEnough || !name || PARTICIPANT.test(name + ids.join())) return matchWithTeam(byId);
    const isRenamed =
      system === 'moodle'
        ? areIdsTrusted && name.split(' ').some((word) => index.byNamePart(word).includes(owner))
        : areIdsTrusted || system === 'gradescope';
    return isRenamed
      ? {
          ...matchWithTeam(byId),
          warning: `Matched to ${describePerson(owner)} by id, although the submission says \`${name}\`.`,
        }
      : contradiction(sender, byId, []);
  }
  const hasId = (person: Person): boolean =>
    person.systemIds.length > 0 || (system === 'gradescope' && person.ids.length + person.emails.length > 0);
  const candidates = areIdsTrusted ? byName.filter((person) => !hasId(person)) : byName;
  if (candidates.length === 0 && byName.length > 0) return contradiction(sender, [], byName);
  // Columns such as "Student number" usually have another numbering, so they only tell namesakes apart.
  const withOtherId = ids.flatMap(index.byId);
  if (intersect(withOtherId, candidates).length > 0) return matchWithTeam(intersect(withOtherId, candidates));
  // Canvas puts the family name first, so the order of the words decides nothing there.
  const found = matchWithTeam(
    firstNonEmpty(system === 'canvas' ? [] : intersect(index.byExactName(name), candidates), candidates),
  );
  if (found.kind !== 'match' || withOtherId.length === 0) return found;
  return {
    ...found,
    warning: `Matched to ${describeAll(found.people)} by name, although ${ids.join()} is an id of ${describeAll(withOtherId)}.`,
  };
}

/** Splits Moodle's `Team 1-Ada Lovelace`, but not the name `Mary-Ann Lee`. */
function splitTeam(
  index: PeopleIndex,
  whole: string,
  byId: readonly Person[],
): { readonly name: string; readonly team?: string } {
  if (index.byName(whole).length > 0) return { name: whole };
  const split = [...whole.matchAll(/-/g)]
    .map(({ index: at }) => ({ team: whole.slice(0, at), name: whole.slice(at + 1) }))
    .find(({ team, name }) => {
      const people = index.byName(name);
      const isConfirmed = intersect(people, [...byId, ...index.byGroup(team)]).length > 0;
      return isConfirmed || (people.length > 0 && /\d|^(?:team|group|gruppe|pair)\b/i.test(team));
    });
  return split ?? { name: whole };
}

function identifyByLabel(index: PeopleIndex, sender: Sender, prefixes: ReadonlyMap<string, number>): Identification {
  const { system, name } = sender;
  const whole = lookUpLabel(index, name, system);
  if (whole.kind !== 'unknown') return whole;

  // A name with an id before or after it, such as `ada_10001`.
  const [, before, number, after] = /^(?:(.+?)[ _-]+(?=\d+$))?(\d+)(?:[ _-]+(.+))?$/.exec(name) ?? [];
  const words = before ?? after ?? '';
  if (system === null && number !== undefined && index.byName(words).length > 0)
    return identifyByIds(index, { system, name: words, ids: [number] }, false);

  const splits = splitLabel(index, sender).filter(({ prefix }) => prefixes.has(prefix));
  const [first, second] = splits;
  if (first) {
    const found = second ? matchOne(name, [...new Set(splits.flatMap((one) => one.found.people))]) : first.found;
    const isCertain = system !== null || (prefixes.get(first.prefix) !== 1 && !isWeakEnding(index, first.ending));
    return isCertain ? found : asGuess(found, 'the end of its name');
  }
  if (system !== null) return whole;

  const parts = name.split(/ *[&+,] *|[ _-]and[ _-]/).map((part) => lookUpLabel(index, part, system));
  if (parts.every(({ kind }) => kind === 'match'))
    return { kind: 'match', people: parts.flatMap(({ people }) => people) };
  const named = new Set(phrasesOf(name, 2).flatMap(index.byName));
  if (named.size > 0) return asGuess(matchOne(name, [...named]), 'a full name among other words');
  return asGuess(matchOne(name, index.byNamePart(name)), 'a part of the name');
}

/** The people whom a label such as `ada2` or `ben_final.zip` may mean. This is too weak for a match. */
export function findMentioned(index: PeopleIndex, label: string): readonly Person[] {
  return phrasesOf(label, 1)
    .filter((phrase) => !/^\d{1,4}$/.test(phrase))
    .flatMap((phrase) => {
      const namesakes = index.byNamePart(phrase);
      return [...index.byLooseId(phrase), ...index.byName(phrase), ...(namesakes.length === 1 ? namesakes : [])];
    });
}

/** Every run of at least `wordsMin` consecutive words or numbers in a label. */
function phrasesOf(label: string, wordsMin: number): readonly string[] {
  const words = label.replaceAll(/(?<=\p{Ll})(?=\p{Lu})/gu, ' ').match(/[\p{L}\p{M}]+|\p{N}+/gu) ?? [];
  return words.flatMap((_, start) =>
    words.slice(start + wordsMin - 1).map((__, extra) => words.slice(start, start + wordsMin + extra).join(' ')),
  );
}

/** Whether the end of a label may fit by chance: it is a number, or the name of someone whose login is different. */
function isWeakEnding(index: PeopleIndex, ending: string): boolean {
  return (
    /^\d+$/.test(ending) ||
    (index.byLooseId(ending).length === 0 && index.byName(ending).some(({ logins }) => logins.length > 0))
  );
}

function lookUpLabel(index: PeopleIndex, label: string, system: CourseSystem | null): Identification {
  const byId = index.byId(label);
  // These systems name submissions by login.
  if (byId.length > 0 && (system === 'blackboard' || system === 'nbgrader')) return matchOne(label, byId);
  const byName = firstNonEmpty(index.byExactName(label), index.byName(label));
  const people = firstNonEmpty(intersect(byId, byName), [
    ...new Set([...firstNonEmpty(byId, index.byLooseId(label)), ...byName]),
  ]);
  const groups = index.groupsNamed(label, system);
  if (groups.length > 0 && people.length === 0) return matchGroup(label, groups);
  return matchOne(label, [...new Set([...people, ...groups.flat()])]);
}

/** Every way to read a label as a prefix followed by someone on the roster, such as `week-3-` and `ada`. */
function splitLabel(
  index: PeopleIndex,
  { system, name }: Sender,
): readonly { readonly prefix: string; readonly ending: string; readonly found: Identification }[] {
  const starts = [...name.matchAll(system === 'blackboard' ? /_/g : /[ _-]+/g)].map(
    (match) => match.index + match[0].length,
  );
  return [0, ...starts]
    .map((at) => ({
      prefix: nameKey(name.slice(0, at)),
      ending: name.slice(at),
      found: lookUpLabel(index, name.slice(at), system),
    }))
    // The short numbers of team-1 and submission_17 count teams and uploads, not students.
    .filter(({ ending, found }) => found.kind !== 'unknown' && (system !== null || !/^\d{1,4}$/.test(ending)));
}

/**
 * GitHub and Blackboard put the assignment's title before each login. Returns the prefixes that explain the most
 * labels, with that number, so that `week-3-mary-ann` is not taken for `ann`.
 */
function findPrefixes(index: PeopleIndex, senders: readonly Sender[]): ReadonlyMap<string, number> {
  const counts = new Map<string, number>();
  for (const { prefix } of senders.flatMap((sender) => splitLabel(index, sender)))
    counts.set(prefix, (counts.get(prefix) ?? 0) + 1);
  const most = Math.max(...counts.values());
  return new Map([...counts].filter(([, count]) => count === most));
}

function matchOne(label: string, people: readonly Person[]): Identification {
  if (people.length === 1) return { kind: 'match', people };
  if (people.length === 0) return { kind: 'unknown', people, warning: 'The name is not on the roster.' };
  return {
    kind: 'conflict',
    people,
    warning: `\`${label}\` fits several people: ${describeAll(people)}. Rename the submission to an id, login or email on the roster.`,
  };
}

function matchGroup(label: string, groups: readonly (readonly Person[])[]): Identification {
  const people = groups.flat();
  if (groups.length === 1) return { kind: 'match', people, evidence: "the group's name" };
  return {
    kind: 'conflict',
    people,
    warning: `\`${label}\` fits several groups. Rename the submission to the exact name.`,
  };
}

function asGuess(found: Identification, evidence: string): Identification {
  if (found.kind !== 'match') return found;
  return { ...found, kind: 'guess', evidence, warning: `Matched to ${describeAll(found.people)} by ${evidence} only.` };
}

function contradiction({ name, ids }: Sender, byId: readonly Person[], byName: readonly Person[]): Identification {
  return {
    kind: 'conflict',
    people: [...new Set([...byId, ...byName])],
    warning: `On the roster, ${ids.join(' or ')} is ${describeAll(byId)}, but \`${name}\` is ${describeAll(byName)}. Correct the roster or the submission's name.`,
  };
}

function describeAll(people: readonly Person[]): string {
  return sortAndTruncate(people.map(describePerson)).join(', ') || 'nobody';
}

function intersect(a: readonly Person[], b: readonly Person[]): readonly Person[] {
  return a.filter((person) => b.includes(person));
}

function firstNonEmpty(a: readonly Person[], b: readonly Person[]): readonly Person[] {
  return a.length > 0 ? a : b;
}
