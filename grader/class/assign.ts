import type { Download, RefusedEntry } from './download.ts';
import { sortAndTruncate } from './find-files.ts';
import { createIdentifier } from './identify.ts';
import { indexPeople } from './people-index.ts';
import { describePerson, type Person } from './people.ts';
import type { CourseSystem } from './system-names.ts';

/** A person's submission, or the reason why there is none. */
export type Outcome = { readonly submission: string } | { readonly submission: null; readonly why: string };

/** Something that the instructor should check. It may name other students, so it never appears in feedback. */
export interface Warning {
  readonly submission?: string;
  readonly text: string;
}

/** The result of matching downloaded submissions to the people on the roster. */
export interface Assignment {
  /** One for each person, in the roster's order. */
  readonly outcomes: readonly (Outcome & { readonly person: Person })[];
  /** The refused files that are not mentioned in an outcome. */
  readonly refused: readonly RefusedEntry[];
  readonly warnings: readonly Warning[];
}

/** Kinds of evidence that a submission belongs to a person, strongest first. Only the strongest found is used. */
const CLAIMS = ['match', 'guess', 'moodle-team', 'conflict'] as const;

interface Claim {
  readonly kind: (typeof CLAIMS)[number];
  readonly submission: string;
}

export const NOTHING_SUBMITTED = 'nothing that was handed in has this name';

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
  const found = entrants.flatMap(({ id, senders }) =>
    senders.map((sender) => ({ submission: id, ...identify(sender) })),
  );
  const matched = new Set(found.flatMap((one) => (one.kind === 'match' ? one.people : [])));
  for (const { submission, kind, people: authors, team, warning } of found) {
    if (kind === 'guess' && authors.some((person) => matched.has(person))) {
      const text = `It may belong to ${authors.map(describePerson).join(', ')}, but another submission counts for them.`;
      warnings.push({ submission, text });
      continue;
    }
    if (warning !== undefined) warnings.push({ submission, text: warning });
    if (kind === 'unknown') continue;
    const partners = teams && team === undefined ? authors.flatMap(({ groups }) => index.byGroup(groups[0] ?? '')) : [];
    const sections = [...new Set([...authors, ...partners].map(({ section }) => section))].filter(Boolean);
    if (kind !== 'conflict' && sections.length > 1)
      warnings.push({
        submission,
        text: `It counts for students of sections ${sortAndTruncate(sections).join(', ')}. If they are different teams, give each its own name.`,
      });
    for (const person of [...authors, ...partners]) claims.get(person)?.push({ kind, submission });
    if (kind === 'match')
      for (const person of index.byGroup(team ?? '')) claims.get(person)?.push({ kind: 'moodle-team', submission });
  }

  const refusals = new Map<Person, RefusedEntry>();
  for (const file of refused) {
    const { kind, people: authors } = identify({
      system: null,
      name: file.name.replace(/(?:\.tar)?\.\w{2,4}$/, ''),
      ids: [],
    });
    for (const person of authors) if (kind === 'match' && claims.get(person)?.length === 0) refusals.set(person, file);
  }
  const outcomes = [...claims].map(([person, personClaims]) => ({
    person,
    ...chooseSubmission(person, personClaims, refusals.get(person), warnings),
  }));
  const mentioned = new Set(refusals.values());
  return { outcomes, refused: refused.filter((file) => !mentioned.has(file)), warnings };
}

function chooseSubmission(
  person: Person,
  claims: readonly Claim[],
  refusal: RefusedEntry | undefined,
  warnings: Warning[],
): Outcome {
  const kind = CLAIMS.find((one) => claims.some((claim) => claim.kind === one));
  const submissions = [...new Set(claims.filter((claim) => claim.kind === kind).map(({ submission }) => submission))];
  const [first] = submissions;
  const names = sortAndTruncate(submissions).join(', ');
  if (first === undefined)
    return { submission: null, why: refusal ? `${refusal.name} ${refusal.why}` : NOTHING_SUBMITTED };
  if (kind === 'conflict') return { submission: null, why: `it is unclear who handed in ${names}` };
  // Moodle copies a team's files into each member's folder.
  if (submissions.length === 1 || kind === 'moodle-team') return { submission: first };
  const why = `has several submissions: ${names}. Keep the one that counts, or add a namesake to the roster.`;
  warnings.push(...submissions.map((submission) => ({ submission, text: `${describePerson(person)} ${why}` })));
  return { submission: null, why };
}
