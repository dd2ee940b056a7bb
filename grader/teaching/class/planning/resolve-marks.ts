import { escapeText } from '../../../base/text/escape.ts';
import { UsageError } from '../../../base/usage-error.ts';
import { fileNameKey } from '../file-name-key.ts';
import { suggestNames } from '../grading/suggest-names.ts';
import { findDisplacedMarks, findMembersNamed, identifiersOf, isOwnedBy } from '../marking/manual-marks.ts';
import { attemptedIn, countedTaskPoints } from '../marking/mark-totals.ts';
import { roundPoints } from '../../../grading/results/points.ts';
import { withScheme } from '../marking/scheme.ts';
import { findMarkColumn, parseNumber } from '../roster/gradebook-column.ts';
import type { ClassSettings, ManualMark, MarkingScheme, Member } from '../storage/settings.ts';
import { readAllStored } from '../storage/stored.ts';
import type { Entrant } from '../uploads/download.ts';
import { NONE, type ClassArguments, type ClassContext } from './class-arguments.ts';
import { readAttemptedTasks } from './same-assignment.ts';

interface MarkContext extends Pick<ClassSettings, 'roster' | 'members'> {
  /** The submissions that `--only` selects. */
  readonly selected: readonly string[];
  /** The submissions for which the course system names several authors. */
  readonly sharedSubmissions?: readonly string[];
  /** The selected submissions are the copies that Moodle has made for the members of one team. */
  readonly isTeam?: boolean;
  /** The points of the assigned tasks. */
  readonly total: number;
  /** Whether the run repeats a grading in another folder. */
  readonly isAppeal: boolean;
  /** The submissions that earlier appeals have graded into the same folder. */
  readonly appealed?: readonly string[];
  readonly submissions?: readonly string[];
}

/** A person on the roster, or a submission that belongs to nobody on it. */
type Student = Member | string;

/** Applies `--mark` and `--reason` to the stored marks. Throws a UsageError unless both the student and the scale are certain. */
export function resolveManualMarks(
  { mark, reason, only }: Pick<ClassArguments, 'mark' | 'reason' | 'only'>,
  stored: readonly ManualMark[],
  context: MarkContext,
): readonly ManualMark[] {
  if (mark === undefined) {
    if (reason !== undefined) throw new UsageError('--reason needs --mark.');
    if (!context.isAppeal || only === undefined) return stored;
    // An appeal's gradebook has only the rows of those who have appealed.
    return marksOf(authorsOf({ ...context, selected: [...context.selected, ...(context.appealed ?? [])] }), stored);
  }
  if (Array.isArray(mark) || Array.isArray(reason)) throw new UsageError('Give --mark and --reason once.');
  if (only === undefined) throw new UsageError('--mark needs one student or submission. Name it with --only.');
  if (context.isAppeal)
    throw new UsageError(
      "A mark must be stored with the class's results. Give their folder as --out, without --settings.",
    );
  const displaced = findDisplacedMarks(stored, context.members ?? [], context.submissions ?? context.selected).filter(
    ({ name }) => name === only,
  );
  if (mark === NONE && displaced.length > 0) return stored.filter((one) => !displaced.includes(one));
  const students = findStudents(only, context);
  const replaced = [...marksOf(students, stored), ...displaced];
  const others = stored.filter((one) => !replaced.includes(one));
  if (mark === NONE && replaced.length > 0) return others;
  if (students.length === 0)
    throw new UsageError(escapeText(`There is no student or submission \`${only}\`.${suggestNames(only, context)}`));
  if (mark === NONE) throw new UsageError(escapeText(`You have set no mark for \`${only}\`.`));
  if (!reason?.trim()) throw new UsageError('--mark needs a --reason, which the student will see.');
  const value = parseMark(mark, context);
  return [...others, ...students.map((student) => ({ ...ownerOf(student, context), ...value, reason: reason.trim() }))];
}

/** A person's name selects only that person, and a submission's name all its authors. */
function findStudents(argument: string, context: MarkContext): readonly Student[] {
  const named = findMembersNamed(context.members ?? [], argument);
  if (named.length === 1) return named;
  const [team] = context.selected.filter(
    (id) => context.sharedSubmissions?.includes(id) && fileNameKey(id) !== fileNameKey(argument),
  );
  if (named.length === 0 && team !== undefined)
    throw new UsageError(
      escapeText(
        `${team} has several authors. To mark them all, use --only "${team}". To mark one, add a roster with --people.`,
      ),
    );
  if (named.length === 0 && (context.selected.length <= 1 || context.isTeam)) return authorsOf(context);
  throw new UsageError(
    escapeText(`--only \`${argument}\` fits several students or submissions. Use a login or an id.`),
  );
}

function authorsOf({ members = [], selected }: MarkContext): readonly Student[] {
  return selected.flatMap((id): readonly Student[] => {
    const authors = members.filter(({ submission }) => submission === id);
    return authors.length > 0 ? authors : [id];
  });
}

function marksOf(students: readonly Student[], marks: readonly ManualMark[]): readonly ManualMark[] {
  return marks.filter((mark) =>
    students.some((one) =>
      typeof one === 'string' ? isOwnedBy(mark, undefined, one) : isOwnedBy(mark, one, one.submission),
    ),
  );
}

function ownerOf(student: Student, { members = [] }: MarkContext): Pick<ManualMark, 'owner' | 'name'> {
  if (typeof student === 'string') return { owner: { submission: student }, name: student };
  const taken = members.filter((other) => other !== student).flatMap(identifiersOf);
  const person = identifiersOf(student).find((identifier) => !taken.includes(identifier));
  if (person !== undefined) return { owner: { person }, name: student.name || person };
  throw new UsageError(
    escapeText(`Several students are called ${student.name}. Add their logins or ids to the roster.`),
  );
}

function parseMark(argument: string, { roster, total }: MarkContext): Pick<ManualMark, 'mark' | 'maximum'> {
  const column = roster && findMarkColumn(roster);
  if (column && ('problem' in column || column.maximum === null))
    throw new UsageError(
      `--mark needs the gradebook's maximum. ${'problem' in column ? column.problem : 'Export the roster again.'}`,
    );
  const maximum = column?.maximum ?? null;
  const mark = parseNumber(argument);
  if (mark !== null && mark <= (maximum ?? total)) return { mark: roundPoints(mark), maximum };
  const limit = maximum === null ? `${total}, the points of the tasks` : `${maximum}, the gradebook's maximum`;
  throw new UsageError(escapeText(`--mark needs a number from 0 to ${limit}, not \`${argument}\`.`));
}

interface TotalContext {
  /** The folder that the stored marks come from. */
  readonly source: string;
  /** That folder's settings. */
  readonly stored: ClassSettings | null;
  /** This run's settings. */
  readonly next: Pick<ClassSettings, 'tasks' | 'hasAllTasks' | 'roster' | 'submissions' | keyof MarkingScheme>;
  /** The submissions that this run grades. */
  readonly selected: readonly Entrant[];
}

/** Records the current total in new marks. */
export async function withTotals(
  context: ClassContext,
  marks: readonly ManualMark[],
  { source, stored, next, selected }: TotalContext,
): Promise<readonly ManualMark[]> {
  if (marks.every(({ taskPoints }) => taskPoints)) return marks;
  const { tasks } = await context.loadTasks();
  const results = await readAllStored(source, stored?.submissions ?? []);
  const kept = results.filter(({ id }) => next.submissions.includes(id) && !selected.some((one) => one.id === id));
  const attempted = [...kept.map(attemptedIn), ...(await readAttemptedTasks(context, selected, next.tasks))];
  const taskPoints = countedTaskPoints(next, attempted.flat(), withScheme(tasks, next));
  return marks.map((mark) => (mark.taskPoints ? mark : { ...mark, taskPoints }));
}
