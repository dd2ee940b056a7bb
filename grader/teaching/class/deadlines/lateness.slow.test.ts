import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { scratchFolder } from '../../../testing/scratch.ts';
import { runClass } from '../../../testing/class/run-class.ts';

/* Compares the marks of generated classes with a model of the manual's rules. Times are in hours after the deadline. */

interface Upload {
  /** Equal points mean equal code. */
  readonly points: number;
  readonly hour: number;
}

interface Student {
  readonly uploads: readonly Upload[];
  /** The roster's time, which may be wrong. */
  readonly listedHour: number | null;
  readonly extensionHours: number;
  readonly isFirstChosen: boolean;
  readonly manualMark: number | null;
}

interface Rules {
  /** Blackboard names each file's time, and Canvas only says whether it is late. */
  readonly system: 'canvas' | 'blackboard';
  readonly penalty: number | null;
  readonly graceHours: number;
  readonly takesBest: boolean;
}

type Outcome = number | 'held' | 'nothing submitted';

function expectedOutcome(student: Student, { system, penalty, graceHours, takesBest }: Rules): Outcome {
  const { uploads, listedHour, extensionHours, isFirstChosen, manualMark } = student;
  if (manualMark !== null) return manualMark;
  const daysLate = (hour: number) => (hour > extensionHours + graceHours ? Math.ceil((hour - extensionHours) / 24) : 0);
  const files = uploads.map(({ points, hour }) => {
    if (system === 'blackboard') return { points, days: daysLate(hour), isDoubtful: false };
    const days = daysLate(listedHour ?? 0);
    if (hour > 0) return { points, days, isDoubtful: (listedHour ?? 0) <= 0 };
    return { points, days: 0, isDoubtful: days > 0 && uploads.every((one) => one.hour <= 0) };
  });
  if (penalty !== 0 && files.slice(0, isFirstChosen ? 1 : undefined).some((one) => one.isDoubtful)) return 'held';

  const percentLeft = (days: number) => Math.max(0, 100 - days * (penalty ?? 100));
  const earning = files.filter(({ days }) => percentLeft(days) > 0);
  if (earning.length === 0) return penalty !== null ? 0 : isFirstChosen ? 'held' : 'nothing submitted';
  // Handing in the same code again changes nothing, unless other code is known to have replaced it.
  const marks = earning
    .filter(
      (file, i) =>
        !earning.slice(system === 'canvas' ? 0 : Math.max(0, i - 1), i).some((one) => one.points === file.points),
    )
    .map(({ points, days }) => (points * percentLeft(days)) / 100);
  if (isFirstChosen || system === 'blackboard') return marks.at(isFirstChosen ? 0 : -1) ?? NaN;
  return takesBest || new Set(marks).size === 1 ? Math.max(...marks) : 'held';
}

const anyHour = fc.constantFrom(-130, -1, 0, 1, 24, 25, 49, 100);
const anyStudent = fc.record<Student>({
  uploads: fc
    .uniqueArray(fc.record({ points: fc.constantFrom(10, 18, 19), hour: anyHour }), {
      minLength: 1,
      maxLength: 3,
      selector: ({ hour }) => hour,
    })
    .map((uploads) => uploads.toSorted((a, b) => a.hour - b.hour)),
  listedHour: fc.option(anyHour),
  extensionHours: fc.constantFrom(0, 0, 24),
  isFirstChosen: fc.constantFrom(false, false, false, true),
  manualMark: fc.constantFrom(null, null, null, null, null, 7),
});
const anyRun = fc.record({
  students: fc.array(anyStudent, { minLength: 6, maxLength: 6 }),
  penalty: fc.constantFrom(null, 0, 10, 10, 50),
  graceHours: fc.constantFrom(0, 2),
  takesBest: fc.boolean(),
  keepsFiles: fc.boolean(),
});

const timeOf = (hour: number) =>
  new Date(Date.UTC(2026, 11, 13, 18 + hour)).toISOString().slice(0, 19).replace('T', ' ');

async function gradeInto(out: string, students: readonly Student[], rules: Rules) {
  const isCanvas = rules.system === 'canvas';
  const idOf = (i: number) => (isCanvas ? `s${i}_10${i}` : `W1_s${i}`);
  // Canvas's attachment ids are not in the order of submission.
  const fileOf = (i: number, { hour, points }: Upload) =>
    isCanvas
      ? `s${i}_${hour > 0 ? 'LATE_' : ''}10${i}_${points}${500 - hour}_one.ts`
      : `${idOf(i)}_attempt_${timeOf(hour).replaceAll(/\D/g, '-')}_one.ts`;
  const rows = students.map(({ listedHour, extensionHours }, i) =>
    [
      `s${i}`,
      `10${i}`,
      listedHour === null ? '' : timeOf(listedHour),
      extensionHours ? `${extensionHours}h` : '',
    ].join(),
  );
  const files = students.flatMap(({ uploads }, i) => uploads.map((one) => [fileOf(i, one), one.points] as const));
  const { scores } = await runClass(Object.fromEntries(files), {
    out,
    people: ['Login,ID,Submission Time,Extension', ...rows].join('\n'),
    due: `${timeOf(0)} UTC`,
    latePenalty: rules.penalty?.toString(),
    grace: `${rules.graceHours}h`,
    takesBest: rules.takesBest || undefined,
    choices: students.flatMap(({ isFirstChosen, uploads: [first] }, i) =>
      isFirstChosen && first ? { submission: idOf(i), task: 'task-01-one', path: fileOf(i, first) } : [],
    ),
    manualMarks: students.flatMap(({ manualMark: mark }, i) =>
      mark === null ? [] : { owner: { person: `s${i}` }, name: `s${i}`, mark, maximum: null, reason: 'Agreed.' },
    ),
  });
  return students.map((_, i) => {
    const row = scores.find(({ login }) => login === `s${i}`);
    return row?.['points'] ? Number(row['points']) : row?.['decision'];
  });
}

test.each(['canvas', 'blackboard'] as const)(
  "every run and rerun of a %s class gives the model's marks",
  async (system) => {
    const seen = new Set<Outcome>();
    for (const runs of await fc.sample(fc.noBias(fc.tuple(anyRun, anyRun, anyRun)), { seed: 1, numRuns: 10 })) {
      let out = scratchFolder();
      let earlier: readonly Student[] = [];
      for (const { students: drawn, keepsFiles, ...options } of runs) {
        const rules = { system, ...options };
        // The model has no memory of attempts that have left the download.
        if (!keepsFiles) out = scratchFolder();
        const kept = keepsFiles ? earlier : [];
        const students = drawn.map((one, i) => ({ ...one, uploads: (kept[i] ?? one).uploads }));
        const outcomes = await gradeInto(out, students, rules);
        for (const [i, student] of students.entries()) {
          expect(outcomes[i], JSON.stringify({ student, rules })).toBe(expectedOutcome(student, rules));
          seen.add(expectedOutcome(student, rules));
        }
        earlier = students;
      }
    }
    expect([...seen]).toEqual(expect.arrayContaining(['held', 'nothing submitted', 0, 7, 9, 19]));
  },
  120_000,
);
