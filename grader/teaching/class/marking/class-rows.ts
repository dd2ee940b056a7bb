import { compareTexts } from '../compare-texts.ts';
import { decide, type Decision, type GradebookCell, type StudentFacts } from './decision.ts';
import { mayContainWork } from '../uploads/download.ts';
import { groupBy } from '../../../base/group-by.ts';
import { holds } from './holds.ts';
import { findDisplacedMarks, findManualMark, identifiersOf, mayBelongTo } from './manual-marks.ts';
import type { TotalChange } from './total-change.ts';
import type { ClassSettings, ManualMark, Member } from '../storage/settings.ts';
import type { StoredSubmission } from '../storage/stored.ts';

/** A person on the roster, or a submission or file that belongs to nobody on it. */
export interface ClassRow {
  /** The submission's id or, if there is no submission, the name of the person or rejected file. */
  readonly label: string;
  readonly member?: Member | undefined;
  readonly submission?: StoredSubmission;
  /** The mark is still waiting for the submission to be graded. */
  readonly isPending: boolean;
  readonly decision: Decision;
}

interface Scale {
  readonly cellOf: ((member: Member) => GradebookCell) | undefined;
  /** The points that make a full mark. */
  readonly total: number;
  readonly totalChangeOf: (mark: ManualMark) => TotalChange | undefined;
}

/** Returns the marked rows, then those without a mark, then the pending ones. */
export function classRows(
  { members = [], refused, deadline, manualMarks = [], submissions: ids }: ClassSettings,
  submissions: readonly StoredSubmission[],
  pendingIds: readonly string[],
  { cellOf, total, totalChangeOf }: Scale,
): readonly ClassRow[] {
  const displaced = findDisplacedMarks(manualMarks, members, ids);
  const rowOf = (label: string, facts: Pick<StudentFacts, 'member' | 'submission' | 'holds'>): ClassRow => {
    const { member, submission } = facts;
    const manual = findManualMark(manualMarks, members, member, member ? member.submission : label);
    const totalChange = manual && totalChangeOf(manual);
    const names = [
      label,
      ...(member ? identifiersOf(member) : []),
      ...(typeof submission === 'object' && 'name' in submission ? [submission.name ?? ''] : []),
    ];
    const doubts = displaced.filter((mark) => mayBelongTo(mark, names)).map(({ name }) => holds.displacedMark(name));
    return {
      label,
      member,
      isPending: submission === 'pending' && !manual,
      decision: decide({
        ...facts,
        holds: [...(facts.holds ?? []), ...doubts],
        deadline,
        total,
        cell: member && cellOf?.(member),
        manual,
        totalChange,
      }),
    };
  };
  const authors = groupBy(members, ({ submission }) => [submission ?? '']);
  const authorsOf = (id: string): readonly (Member | undefined)[] => authors.get(id) ?? [undefined];
  const rows = [
    ...submissions.flatMap((submission) =>
      authorsOf(submission.id).map((member) => ({ ...rowOf(submission.id, { member, submission }), submission })),
    ),
    ...refused.map(({ name, why }) =>
      rowOf(name, { submission: { absence: why }, holds: mayContainWork(name) ? [holds.refusedEntry(name, why)] : [] }),
    ),
    ...members.flatMap((member) =>
      member.submission === null ? rowOf(nameOf(member), { member, submission: { absence: member.why } }) : [],
    ),
  ];
  return [
    ...rows.filter(({ decision }) => decision.kind === 'marked'),
    ...rows.filter(({ decision }) => decision.kind !== 'marked').sort((a, b) => compareTexts(a.label, b.label)),
    ...pendingIds.flatMap((id) => authorsOf(id).map((member) => rowOf(id, { member, submission: 'pending' }))),
  ];
}

/** Returns the rows of each graded submission's authors, by the submission's id. */
export function rowsBySubmission(rows: readonly ClassRow[]): ReadonlyMap<string, readonly ClassRow[]> {
  return groupBy(rows, ({ submission }) => [submission?.id ?? '']);
}

/** Of the authors of one submission, returns those with a mark set by hand, unless all have the same mark and reason. */
export function findPersonalMarks(authors: readonly ClassRow[]): readonly ClassRow[] {
  const manualOf = ({ decision }: ClassRow): string | undefined =>
    decision.kind === 'marked' && decision.manual ? `${decision.points} ${decision.manual.reason}` : undefined;
  return new Set(authors.map(manualOf)).size > 1 ? authors.filter((row) => manualOf(row) !== undefined) : [];
}

/** Names a row in a message for the instructor. */
export function describeRow({ label, member }: ClassRow): string {
  return member ? nameOf(member) : label;
}

function nameOf({ name, email, login, id }: Member): string {
  return name || email || login || id;
}
