import { groupBy } from '../../../base/group-by.ts';
import { mayContainWork, stemOf, type Download, type RefusedEntry } from '../uploads/download.ts';
import { extendsName } from '../file-name-key.ts';
import { sortAndTruncate } from '../list-names.ts';
import { holds, type Hold } from '../marking/holds.ts';
import { createIdentifier, findMentioned, isAnonymous, type Identification } from './identify.ts';
import { indexPeople, type PeopleIndex } from './people-index.ts';
import type { Person } from './people.ts';
import type { CourseSystem } from './system-names.ts';

/** A person's submission, or the reason why there is none. */
export type Outcome = ({ readonly submission: string } | { readonly submission: null; readonly why: string }) & {
  /** The evidence that the submission is this person's. */
  readonly identifiedBy?: string;
  /** Doubts about which submission is this person's. */
  readonly holds?: readonly Hold[];
};

/** Something that the instructor should check. It may name other students, so it never appears in feedback. */
export interface Warning {
  readonly submission?: string;
  readonly text: string;
}

/** The result of matching downloaded submissions to the people on the roster. */
export interface Assignment {
  /** One for each person, in the roster's order. */
  readonly outcomes: readonly (Outcome & { readonly person: Person })[];
  /** By submission, the other members of the team for which Moodle says it was handed in. */
  readonly teammates: ReadonlyMap<string, readonly Person[]>;
  /** The refused files that are not mentioned in an outcome. */
  readonly refused: readonly RefusedEntry[];
  readonly warnings: readonly Warning[];
}

/** Evidence that a submission belongs to a person. */
interface Claim {
  readonly kind: Identification['kind'] | 'moodle-team';
  readonly submission: string;
  readonly evidence: string;
  /** The submission's name has a course system's id. */
  readonly hasId?: boolean;
  /** Another member handed it in, so the course system lists no submission for this person. */
  readonly isByPartner?: boolean;
}

type IdentifiedSender = Identification & { readonly submission: string; readonly hasId: boolean };

const NOTHING_SUBMITTED = 'nothing that was handed in has this name';

/**
 * Gives each person at most one submission. `entrants` are the downloaded submissions, and `senders` their authors as
 * named by the course system. With `teams`, a member's submission counts for the whole group.
 */
export function assignSubmissions(
  { entrants, refused }: Download,
  people: readonly Person[],
  { system, teams }: { readonly system: CourseSystem | null; readonly teams: boolean },
): Assignment {
  const index = indexPeople(people);
  const identify = createIdentifier(
    index,
    entrants.flatMap(({ senders }) => senders),
    system,
  );
  const claims = new Map<Person, Claim[]>(people.map((person) => [person, []]));
  const warnings: Warning[] = [];
  const teamDoubts = new Map<Person, Hold>();
  const found = entrants.flatMap(({ id, senders }) =>
    senders
      .filter((sender) => !isAnonymous(sender))
      .map((sender) => ({ submission: id, hasId: sender.ids.length > 0, ...identify(sender) })),
  );
  for (const sender of found) {
    const { submission, kind, warning } = sender;
    const claimed = claimsOf(sender, index, teams);
    for (const [person, claim] of claimed) claims.get(person)?.push(claim);
    if (warning !== undefined) warnings.push({ submission, text: warning });
    const sections = groupBy(claimed, ([{ section }]) => [section]);
    if (kind === 'conflict' || sender.team !== undefined || sections.size < 2) continue;
    // Sections that number their teams separately have a whole team of that name each.
    const sectionsWithTeam = [...sections].flatMap(([section, members]) => (members.length > 1 ? section : []));
    if (sectionsWithTeam.length > 1)
      for (const [person] of claimed) teamDoubts.set(person, holds.teamAcrossSections(submission, sectionsWithTeam));
    else
      warnings.push({
        submission,
        text: `It counts for students of sections ${sortAndTruncate([...sections.keys()]).join(', ')}. If they are different teams, give each its own name.`,
      });
  }

  const refusals = refused.flatMap((file) => {
    const { kind, people: authors } = identify({ system: null, name: stemOf(file.name), ids: [] });
    return kind === 'match' ? authors.map((person) => ({ person, file })) : [];
  });
  // A course system's id that isn't on the roster belongs to someone who has left the class.
  const unknown = [
    ...new Set(found.filter(({ kind, hasId }) => kind === 'unknown' && !hasId).map((one) => one.submission)),
  ];
  const mentions = entrants
    .filter(({ id, senders }) => unknown.includes(id) && senders.every((sender) => sender.system === null))
    .flatMap(({ id, attempts }) =>
      [id, ...attempts.flatMap(({ entries = [] }) => entries)]
        .flatMap((label) => findMentioned(index, label))
        .map((person) => ({ id, person })),
    );
  const refusalsOf = Map.groupBy(refusals, ({ person }) => person);
  const mentionsOf = Map.groupBy(mentions, ({ person }) => person);
  const unidentified = unknown.length > 0 ? holds.unidentifiedSubmissions(unknown) : null;
  const isAnonymousClass = entrants.some(({ senders }) => senders.some(isAnonymous));
  const outcomes = [...claims].map(([person, personClaims]) => {
    const files = refusalsOf.get(person)?.map(({ file }) => file) ?? [];
    const mentioning = mentionsOf.get(person)?.map(({ id }) => id) ?? [];
    const outcome = outcomeOf(person, personClaims, {
      refusals: files,
      unknown,
      unidentified,
      mentioning,
      isAnonymousClass,
    });
    const doubt = teamDoubts.get(person);
    return { person, ...outcome, ...(doubt && { holds: [...(outcome.holds ?? []), doubt] }) };
  });
  const teammates = new Map(found.flatMap(({ submission, team }) => (team ? [[submission, index.byGroup(team)]] : [])));
  const isMentioned = (file: RefusedEntry): boolean =>
    refusals.some((one) => one.file === file && (mayContainWork(file.name) || claims.get(one.person)?.length === 0));
  return { outcomes, teammates, refused: refused.filter((file) => !isMentioned(file)), warnings };
}

/** Returns the claims of a sender's people and of their groups. */
function claimsOf(
  { submission, hasId, kind, people, team, evidence = 'the name or login' }: IdentifiedSender,
  index: PeopleIndex,
  teams: boolean,
): readonly (readonly [Person, Claim])[] {
  const partners = teams && team === undefined ? people.flatMap(({ groups }) => index.byGroup(groups[0] ?? '')) : [];
  const moodleTeams = kind === 'match' ? index.groupsNamed(team ?? '') : [];
  const teamClaim: Claim = {
    kind: moodleTeams.length > 1 ? 'conflict' : 'moodle-team',
    submission,
    evidence: "Moodle's team",
  };
  return [
    ...people.map((person) => [person, { kind, submission, evidence, hasId }] as const),
    ...partners
      .filter((person) => !people.includes(person))
      .map((person) => [person, { kind, submission, evidence: "a partner's submission", isByPartner: true }] as const),
    ...moodleTeams.flat().map((person) => [person, teamClaim] as const),
  ];
}

/** The entries of the download that were assigned to nobody. */
interface Unassigned {
  /** The refused files with the person's name. */
  readonly refusals: readonly RefusedEntry[];
  /** The submissions without a known name or any id. */
  readonly unknown: readonly string[];
  /** The hold that the `unknown` submissions put on everybody without one. */
  readonly unidentified: Hold | null;
  /** The `unknown` submissions that mention the person in their name, or in the name of something directly inside. */
  readonly mentioning: readonly string[];
  readonly isAnonymousClass: boolean;
}

function outcomeOf(person: Person, claims: readonly Claim[], unassigned: Unassigned): Outcome {
  const { refusals, unknown, mentioning } = unassigned;
  const { claim, doubts } = chooseClaim(claims);
  const similar = claim
    ? unknown.filter((name) => mayBeResubmission(name, claim.submission, mentioning.includes(name)))
    : [];
  const all = [
    ...doubts,
    ...refusals.filter(({ name }) => mayContainWork(name)).map(({ name, why }) => holds.refusedEntry(name, why)),
    ...(similar.length > 0 ? [holds.similarName(similar)] : []),
    ...(claim && person.isListedAsAbsent && !claim.isByPartner ? [holds.listedAsAbsent()] : []),
  ];
  if (claim)
    return { submission: claim.submission, identifiedBy: claim.evidence, ...(all.length > 0 && { holds: all }) };
  const reasons = all.length > 0 ? all : absenceHolds(person, unassigned);
  const [refusal] = refusals;
  const why = reasons[0]?.why ?? (refusal ? `${refusal.name} ${refusal.why}` : NOTHING_SUBMITTED);
  return { submission: null, why, ...(reasons.length > 0 && { holds: reasons }) };
}

/** Whether the unidentified submission `name` may be by the author of `own`. */
function mayBeResubmission(name: string, own: string, mentionsAuthor: boolean): boolean {
  const assignmentPrefixOf = (label: string): string | undefined => /^[^_-]+-\d*/.exec(label)?.[0];
  // GitHub follows the assignment's title with a whole login: week-3-mary-ann is not by ann.
  const isOtherLogin = assignmentPrefixOf(own) !== undefined && assignmentPrefixOf(name) === assignmentPrefixOf(own);
  return extendsName(name, own) || (mentionsAuthor && !isOtherLogin);
}

/** Doubts that a person without a submission has really submitted nothing. */
function absenceHolds(
  { isListedAsAbsent, submitted }: Person,
  { unidentified, isAnonymousClass }: Unassigned,
): readonly Hold[] {
  if (isListedAsAbsent) return [];
  if (isAnonymousClass) return [holds.anonymous()];
  if (unidentified) return [unidentified];
  return submitted.length > 0 ? [holds.missingFromDownload()] : [];
}

function chooseClaim(claims: readonly Claim[]): { readonly claim?: Claim; readonly doubts: readonly Hold[] } {
  const ofKind = (...kinds: readonly Claim['kind'][]): readonly Claim[] =>
    claims.filter(({ kind }) => kinds.includes(kind));
  const submissionsOf = (some: readonly Claim[]): readonly string[] => [...new Set(some.map((one) => one.submission))];
  const own = ofKind('match', 'guess');
  if (submissionsOf(own).length > 1) return { doubts: [holds.severalSubmissions(submissionsOf(own))] };
  // Moodle copies a team's files into each member's folder, so any of them will do.
  const [claim] = [...own, ...ofKind('moodle-team')];
  // A course system gives each author one id, so the same name with a different id is a different person.
  const conflicts = ofKind('conflict').filter(({ hasId }) => !(hasId && claim?.hasId));
  const unclear = submissionsOf(conflicts).filter((submission) => submission !== claim?.submission);
  return { ...(claim && { claim }), doubts: unclear.length > 0 ? [holds.unclearAuthor(unclear)] : [] };
}
