import type { ClassResults } from './class-results.ts';
import { compareTexts } from './compare-texts.ts';
import { groupBy } from './group-by.ts';
import type { Member } from './settings.ts';
import type { StoredSubmission } from './stored.ts';

/** A row of the scores table. */
export interface ClassRow {
  /** The submission's id or, if there is no submission, the name of the person or rejected file. */
  readonly label: string;
  /** `not-graded`: missing or impossible to grade. `open`: still waiting to be graded. */
  readonly status: 'graded' | 'not-graded' | 'open';
  /** With `not-graded`: the reason. */
  readonly why: string;
  readonly member?: Member;
  readonly submission?: StoredSubmission;
}

/** One row for each person on the roster, and one for each submission or file that belongs to nobody on it. */
export function classRows({ settings, submissions, pendingIds }: ClassResults): readonly ClassRow[] {
  const { members = [], refused } = settings;
  const authors = groupBy(members, ({ submission }) => [submission ?? '']);
  const perAuthor = (row: ClassRow): readonly ClassRow[] =>
    authors.get(row.label)?.map((member) => ({ ...row, member })) ?? [row];
  const stored = submissions.flatMap((submission) =>
    perAuthor({
      label: submission.id,
      status: submission.problem === null ? 'graded' : 'not-graded',
      why: submission.problem ?? '',
      submission,
    }),
  );
  const notGraded: ClassRow[] = [
    ...stored.filter(({ status }) => status === 'not-graded'),
    ...refused.map(({ name, why }): ClassRow => ({ label: name, status: 'not-graded', why })),
    ...members.flatMap((member): readonly ClassRow[] =>
      member.submission === null
        ? [
            {
              label: member.name || member.email || member.login || member.id,
              status: 'not-graded',
              why: member.why,
              member,
            },
          ]
        : [],
    ),
  ];
  return [
    ...stored.filter(({ status }) => status === 'graded'),
    ...notGraded.sort((a, b) => compareTexts(a.label, b.label)),
    ...pendingIds.flatMap((label) => perAuthor({ label, status: 'open', why: '' })),
  ];
}
