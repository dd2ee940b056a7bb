import type { Task } from '../../../grading/results/model.ts';
import { shortId } from '../../../grading/workbook/task-names.ts';
import { sortAndTruncate } from '../list-names.ts';
import { describeTotalChange, type TotalChange } from './total-change.ts';

/** Something that was not understood and could change a mark, which is therefore not uploaded. */
export interface Hold {
  readonly why: string;
  /** What the instructor should do. */
  readonly remedy: string;
}

/** The text of a roster cell, with the heading of its column. */
export interface RosterCell {
  readonly heading: string;
  readonly text: string;
  /** The plausible meanings of a short date, earliest first. Empty if none is near enough to the deadline. */
  readonly readings?: readonly string[];
}

const list = (names: readonly string[]): string => sortAndTruncate(names).join(', ');

const ENTER_TIME =
  'Enter it like 2026-12-20 18:00 in the roster\'s column "Submission Time", or waive the penalty with --only and --late-penalty 0.';

const SET_MARK = 'set the mark with --only <student> --mark <number> --reason <text>.';

/** Every reason to hold a mark. */
export const holds = {
  unclearAuthor: (submissions: readonly string[]): Hold => ({
    why: `It is unclear who handed in ${list(submissions)}.`,
    remedy: 'Correct the roster, or rename the submission to a login, id or exact group name.',
  }),
  severalSubmissions: (submissions: readonly string[]): Hold => ({
    why: `Several submissions fit: ${list(submissions)}.`,
    remedy: 'Keep the one that counts, or add the other author to the roster.',
  }),
  unidentifiedSubmissions: (submissions: readonly string[]): Hold => ({
    why: `No submission has this name, but ${list(submissions)} could not be identified.`,
    remedy: "Rename each to its author's login or id, or remove it.",
  }),
  similarName: (names: readonly string[]): Hold => ({
    why: `${list(names)} may be another submission of the same student.`,
    remedy: 'Keep the one that counts, in a folder or zip with their name, or add its author to the roster.',
  }),
  teamAcrossSections: (submission: string, sections: readonly string[]): Hold => ({
    why: `The team of ${submission} has several members in each of the sections ${list(sections)}, who may be different teams.`,
    remedy: 'Give each team its own name on the roster. If it is one team, give its members the same section.',
  }),
  anonymous: (): Hold => ({
    why: 'Canvas hides who handed in what, and imports no marks while an assignment is anonymous.',
    remedy: 'Turn off anonymous grading, and download the submissions and the gradebook again.',
  }),
  listedAsAbsent: (): Hold => ({
    why: 'There is a submission, but the roster lists none.',
    remedy: 'Export the roster again or, if the work is theirs, clear their status in it.',
  }),
  missingFromDownload: (): Hold => ({
    why: 'The roster lists a submission, but the download has none with this name.',
    remedy: 'Download the submissions again.',
  }),
  refusedEntry: (name: string, why: string): Hold => ({ why: `${name} ${why}.`, remedy: 'Correct or remove it.' }),
  unopenedArchive: (path: string): Hold => ({
    why: `${path} may contain the work, but was not opened.`,
    remedy: 'Repack it as a zip with the same name and place, or remove it.',
  }),
  unreadableUpload: (problem: string): Hold => ({
    why: problem,
    remedy: 'Replace it with the files to grade, or remove it.',
  }),
  searchLimit: (upload: string, limit: string): Hold => ({
    why: `The search in ${upload} stopped after ${limit}.`,
    remedy: "Remove what is not the student's work.",
  }),
  lookalike: (path: string, { id, manifest }: Task): Hold => ({
    why: `${path} may be the work for ${shortId(id)}, but is not a source file that exports all its functions.`,
    remedy: `Save the code as ${manifest.file} to have it graded, or remove it.`,
  }),
  differentVersions: (task: string, versions: string): Hold => ({
    why: `${task} has different versions, in no known order: ${versions}.`,
    remedy: 'Repeat the command with --take-best, or choose with --only <student> --choose <file>.',
  }),
  amongSolutions: (task: string, version: string): Hold => ({
    why: `The best code for ${task} is ${version}, which may have come with the workbook.`,
    remedy: "Choose the student's own file with --only <student> --choose <file>.",
  }),
  tooManyVersions: (task: string, limit: number): Hold => ({
    why: `${task} has more than ${limit} versions, and the others were not graded.`,
    remedy: 'Choose one with --only <student> --choose <file>, or remove some.',
  }),
  missingChoice: (path: string): Hold => ({
    why: `You chose ${path}, which is no longer among the files to grade.`,
    remedy: 'Choose another, or withdraw the choice with --only <student> --choose none.',
  }),
  unreadableTime: (text: string): Hold => ({
    why: `The submission time \`${text}\` can't be read.`,
    remedy: ENTER_TIME,
  }),
  unclearTime: (cell: RosterCell): Hold => ({
    why: `The submission time ${describeUnclearDate(cell)}.`,
    remedy: 'Enter it like 20 Dec 2026 18:00 in the roster\'s column "Submission Time".',
  }),
  unclearExtension: (cell: RosterCell): Hold => ({
    why: `The work may be late, and the extension ${describeUnclearDate(cell)}.`,
    remedy: 'Write it like 22 Dec 2026 18:00 or 2 days.',
  }),
  dayWithoutTime: (text: string): Hold => ({
    why: `The submission date \`${text}\` has no time of day, on which the mark depends.`,
    remedy: ENTER_TIME,
  }),
  missingTime: (): Hold => ({ why: 'The submission time is missing.', remedy: ENTER_TIME }),
  noTimes: (): Hold => ({
    why: "Neither the download nor a roster has submission times, so --due can't be applied.",
    remedy:
      'If all work is punctual, repeat the command with --due none. Otherwise add a roster with a column "Submission Time".',
  }),
  lateWithoutTime: (): Hold => ({
    why: "Canvas marks the work as LATE, but doesn't say when it came.",
    remedy:
      'Enter the time like 2026-12-20 18:00 in a roster column "Submission Time". To leave all penalties to Canvas, repeat the command with --late-penalty 0.',
  }),
  sharedTime: (): Hold => ({
    why: 'The work is late, but the roster has only the time of the last change, and some files may have come earlier.',
    remedy: `To give all files that time, repeat the command with --all-late. If some came earlier, ${SET_MARK}`,
  }),
  changedAtSameTime: (): Hold => ({
    why: 'The code has changed since an earlier run, but its submission time has not, so it may be later than it seems.',
    remedy:
      'Update the time in the roster, and pass --people. If the time is right, as when you edited the code yourself, add --only <student> --accept-time.',
  }),
  runsLaterCode: (task: string): Hold => ({
    why: `${task} was handed in earlier, but runs code that came late.`,
    remedy: `Waive the penalty with --only and --late-penalty 0, or ${SET_MARK}`,
  }),
  similarEarlierFile: (task: string, when: string): Hold => ({
    why: `${task} is late, but may differ only in comments from the file that was handed in ${when}.`,
    remedy: `Waive the penalty with --only and --late-penalty 0, or ${SET_MARK}`,
  }),
  uncheckedTime: (): Hold => ({
    why: 'An earlier version of the grader gave this mark, although it may not have known the time of each file.',
    remedy: 'Run the command for the whole class.',
  }),
  timeContradictsLate: (text: string): Hold => ({
    why: `Canvas marks the work as LATE, but the submission time \`${text}\` is not after the deadline.`,
    remedy:
      'Correct --due or the roster\'s column "Submission Time", or waive the penalty with --only and --late-penalty 0.',
  }),
  timeContradictsPunctual: (text: string): Hold => ({
    why: `The submission time \`${text}\` is late, but Canvas marks no file as LATE.`,
    remedy:
      'If the work is punctual, clear that time or enter the extension. If not, download it again, or add LATE to its name, as in ada_LATE_1_2_file.ts.',
  }),
  possibleTime: ({ heading }: RosterCell): Hold => ({
    why: `The submission time is unknown, but may be in the column "${heading}".`,
    remedy: 'If it is, call that column "Submission Time". Otherwise delete the column.',
  }),
  possibleExtension: ({ heading, text }: RosterCell): Hold => ({
    why: `The work is late, but \`${text}\` in the column "${heading}" may be an extension.`,
    remedy:
      'Clear that cell. If it is an extension, enter it in a column "Extension", like 2026-12-22 18:00 or 2 days.',
  }),
  unreadableExtension: ({ text }: RosterCell): Hold => ({
    why: `The work is late, and \`${text}\` may be an extension, but can't be read.`,
    remedy: 'Write it like 2026-12-22 18:00 or 2 days, or write none.',
  }),
  earlyExtension: ({ text }: RosterCell): Hold => ({
    why: `The work is late, and its extension \`${text}\` ends before the class's deadline.`,
    remedy: 'Correct that cell, or clear it.',
  }),
  droppedExtension: ({ text }: RosterCell): Hold => ({
    why: `The work is late, and the extension \`${text}\` of an earlier roster is gone.`,
    remedy: 'Enter it in a roster column "Extension", or write none there to withdraw it.',
  }),
  lostEarlierFile: (task: string, when: string): Hold => ({
    why: `The file for ${task} that was handed in ${when} is no longer in the download, and no later one counts.`,
    remedy: `Put that file back, accept late work with --only and --late-penalty, or ${SET_MARK}`,
  }),
  unknownEarlierTime: (): Hold => ({
    why: "The work is late, but this folder has an earlier time for it, which its part didn't know.",
    remedy: 'Run each part again with --settings and this folder, and then merge.',
  }),
  unreadableMaximum: (): Hold => ({
    why: "The assignment's maximum is missing from the roster, so marks can't be scaled to it.",
    remedy: 'Export the roster again, or restore "Points Possible" or "Maximum grade" in it.',
  }),
  olderNode: (task: string, node: number, evidence: string): Hold => ({
    why: `${task} may have lost points because it was graded on Node.js ${node}. ${evidence}`,
    remedy: `Grade it again, or ${SET_MARK}`,
  }),
  missingInSandbox: (task: string, remark: string): Hold => ({
    why: `${task} may have lost points because it ran in the sandbox. ${remark}`,
    remedy: `Correct that line in the submission, or ${SET_MARK}`,
  }),
  stoppedProcess: (task: string): Hold => ({
    why: `A test of ${task} ran out of time or lost its process, which a slow or overloaded machine can cause.`,
    remedy: `Repeat it as for an appeal, in a new folder on a quiet machine, and ${SET_MARK}`,
  }),
  changedTotal: (name: string, change: TotalChange): Hold => ({
    why: describeTotalChange(name, change),
    remedy: `Set it again with --only "${name}" --mark <number> --reason <text>, or withdraw it with --mark none.`,
  }),
  displacedMark: (name: string): Hold => ({
    why: `The mark that you set for ${name} no longer fits exactly one student, and may be this one's.`,
    remedy: `Withdraw it with --only "${name}" --mark none, and set it again.`,
  }),
  untested: (): Hold => ({
    why: 'The tests could not be run.',
    remedy: `Run the command again in the sandbox, or ${SET_MARK}`,
  }),
  pending: (): Hold => ({
    why: 'Not graded yet.',
    remedy: 'Run the command for the whole class to grade the remaining submissions.',
  }),
} as const;

function describeUnclearDate({ text, readings = [] }: RosterCell): string {
  if (readings.length === 0) return `\`${text}\` has no four-digit year, and is not near the deadline`;
  const isSameDayOfYear = new Set(readings.map((one) => one.slice('yyyy-'.length))).size === 1;
  return `\`${text}\` can mean ${readings.join(' or ')}: nothing settles ${isSameDayOfYear ? 'the year' : 'the order of day and month'}`;
}

export function describeHold({ why, remedy }: Hold): string {
  return `${why} ${remedy}`;
}

export function withoutDuplicates(all: readonly Hold[]): readonly Hold[] {
  return [...new Map(all.map((hold) => [hold.why, hold])).values()];
}
