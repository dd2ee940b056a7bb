import type { Task } from '../../../grading/results/model.ts';
import { plural } from '../../../base/text/grammar.ts';
import { withoutElectives, isElective, shortId } from '../../../grading/workbook/task-names.ts';
import { describeDeadline } from '../deadlines/deadline.ts';
import { sortAndTruncate } from '../list-names.ts';
import { formatManualMark, manualMarksOf } from '../marking/manual-marks.ts';
import { describeScheme } from '../marking/scheme.ts';
import { findColumns, IDENTITY_COLUMNS, type ColumnKind } from '../roster/roster-table.ts';
import { formatSeedOptions, type ClassSettings, type Roster } from '../storage/settings.ts';

/** Describes the marking scheme, the deadline, the roster, and the versions and marks that the instructor chose. */
export function describeSettings(settings: ClassSettings): readonly string[] {
  const { deadline, roster, members = [], takesBest, choices = [], manualMarks = [] } = settings;
  return [
    ...describeScheme(settings),
    ...(deadline ? describeDeadline(deadline) : []),
    ...(roster ? [describeRoster(roster, members.length)] : []),
    ...describeKeptCells(roster),
    ...(takesBest ? ['Of versions in no known order, the best counts.'] : []),
    ...choices.map(({ task, path }) => `Chosen for ${shortId(task)}: ${path}.`),
    ...manualMarks.map((one) => `Set by hand for ${one.name}: ${formatManualMark(one)}. Reason: ${one.reason}`),
  ];
}

/** Leaves out what the instructor has set for other submissions than these. */
export function withoutOthersOverrides(settings: ClassSettings, ids: readonly string[]): ClassSettings {
  const { deadline, choices, roster } = settings;
  const isOwn = ({ submission }: { readonly submission: string }): boolean => ids.includes(submission);
  return {
    ...settings,
    deadline: deadline && {
      ...deadline,
      extensions: deadline.extensions.filter(isOwn),
      penalties: deadline.penalties?.filter(isOwn) ?? [],
    },
    roster: roster && { ...roster, earlierCells: [] },
    choices: choices?.filter(isOwn),
    manualMarks: [...new Set(ids.flatMap((id) => manualMarksOf(settings, id)))].filter((mark) => mark !== undefined),
  };
}

function describeKeptCells(roster: Roster | undefined): readonly string[] {
  const kept = (roster?.earlierCells ?? []).filter(({ isCleared }) => !isCleared);
  return [...Map.groupBy(kept, ({ heading }) => heading)].map(([heading, cells]) => {
    const list = sortAndTruncate(cells.map(({ name, ids, text }) => `${name || ids[0]} (${text})`)).join(', ');
    return `"${heading}" is kept from an earlier roster for ${list}. To withdraw one, add that column and write none.`;
  });
}

function describeRoster({ table: { header }, teams }: Roster, size: number): string {
  const uses: readonly (readonly [string, readonly ColumnKind[]])[] = [
    ['identified by', IDENTITY_COLUMNS],
    [teams ? 'teams from' : 'groups from', ['group']],
    ['sections from', ['section']],
    ['extensions from', ['extension']],
    ['submission times from', ['submitted']],
  ];
  const parts = uses.flatMap(([use, kinds]) => {
    const headings = findColumns(header, ...kinds).map((i) => `"${header[i]?.trim()}"`);
    return headings.length > 0 ? [`${use} ${headings.join(', ')}`] : [];
  });
  return `Roster: ${plural(size, 'student')}, ${parts.join('; ')}.`;
}

/** Whether the class was assigned anything but the default, which is all numbered tasks. */
export function hasTaskSelection({ tasks }: Pick<ClassSettings, 'tasks'>, workbookTasks: readonly Task[]): boolean {
  return tasks.some(isElective) || tasks.length < withoutElectives(workbookTasks).length;
}

/** Returns the command-line options that reproduce a submission's mark, for regrading after an appeal. */
export function appealOptions(settings: ClassSettings, workbookTasks: readonly Task[]): string {
  const { tasks, deadline, takesBest } = settings;
  return [
    formatSeedOptions(settings),
    ...(hasTaskSelection(settings, workbookTasks) ? [`--tasks ${tasks.map(shortId).join(',')}`] : []),
    ...(deadline ? [`--due ${deadline.due} --zone ${deadline.zone}`] : []),
    ...(deadline?.latePenalty == null ? [] : [`--late-penalty ${deadline.latePenalty}%`]),
    ...(deadline?.graceMinutes ? [`--grace ${deadline.graceMinutes}m`] : []),
    ...(deadline?.isAllLate ? ['--all-late'] : []),
    ...(takesBest ? ['--take-best'] : []),
    '--settings <this folder>',
  ].join(' ');
}
