import { expect, test } from 'vitest';
import { fakeQuestion } from '../../../testing/fake-question.ts';
import { fakeTask } from '../../../testing/fake-task.ts';
import { formatTaskRecords } from '../../progress/task-records.ts';
import { withQuizOutcome } from '../../progress/weak-spots.ts';
import { createFsrsScheduler } from '../../study/fsrs-schedule.ts';
import { collectRecords, loadRecords, mergeRecords, type Records } from '../../study/records.ts';
import { grades } from '../../study/review.ts';
import { plain } from '../terminal/layout/paint.ts';
import { recordLines } from '../terminal/study/record-lines.ts';
import { summarizeImport } from './import-summary.ts';
import { practiceRecord, type PracticeRecord } from './practice-record.ts';

const LESSONS: Readonly<Record<string, string>> = { a: 'task-01-a', b: 'task-04-b', absent: 'task-17-pbft' };
const questions = ['a', 'b'].flatMap((name) =>
  ['one', 'two'].map((slug) => fakeQuestion(fakeTask(LESSONS[name] ?? '', { title: `Lesson ${name}` }), slug)),
);
const schedule = createFsrsScheduler();
const NONE = collectRecords(() => ({}));
/** A Wednesday. */
const NOW = new Date(2026, 5, 17, 12);

/** Plays events such as `3 wrong a` or `0 good b`, whose number says how many days ago they happened. */
function play(events: string, start: Records = NONE): Records {
  return events.split(', ').reduce((records, event, i): Records => {
    const [daysAgo, kind, name = ''] = event.split(' ');
    const [lesson = '', grade] = [LESSONS[name], grades.find((one) => one === kind)];
    const at = new Date(2026, 5, 17 - Number(daysAgo), 0, i);
    if (!grade)
      return {
        ...records,
        practice: withQuizOutcome(records.practice, { lesson, card: 'one', isCorrect: kind === 'right' }, at),
      };
    const one = schedule(records.interview[lesson]?.['one'], grade, at);
    return { ...records, interview: { ...records.interview, [lesson]: { one } } };
  }, start);
}

function recordOf(records: Records): PracticeRecord | null {
  const { interview, practice } = collectRecords(
    (name) => loadRecords(name, formatTaskRecords<unknown>(records[name])) ?? {},
  );
  return practiceRecord(questions, { practice, reviewOf: ({ lesson, slug }) => interview[lesson.id]?.[slug] }, NOW);
}

function screenOf(records: Records, width = 80): readonly string[] {
  const record = recordOf(records);
  return record ? recordLines(record, { width, paint: plain }) : [];
}

/** As release 1.4.0 stored them. */
function withoutRatings(records: Records): Records {
  return JSON.parse(
    JSON.stringify(records, (key, value: unknown) => (key === 'ratings' ? undefined : value)),
  ) as Records;
}

test('there is no record before any practice', () => {
  expect(recordOf(NONE)).toBeNull();
});

test('lists the topics weakest first, and the practice by day and then by week', () => {
  const events =
    '200 right a, 100 wrong a, 16 right a, 10 right a, 9 right a, 9 right a, 1 again b, 1 good b, 0 easy a, 0 wrong absent';
  expect(screenOf(play(events))).toEqual([
    'Your practice',
    'Quiz: 5 of 7 right. Cards: 2 of 4 seen, 1 due.',
    '',
    '  Topic, weakest first  Quiz right  Cards seen  Due',
    '  Lesson b              –           1 of 2      1',
    '    a forgotten answer',
    '    npx grade interview task-04',
    '  task-17               0 of 1      –           0',
    '    npx grade quiz task-17',
    '  Lesson a              5 of 6      1 of 2      0',
    '    npx grade quiz task-01',
    '',
    '  When           Quiz right  Cards rated  Recalled',
    '  Today          0 of 1      1            1 of 1',
    '  Tue 16 Jun     –           2            1 of 2',
    '  Mon 8 Jun      2 of 2      0            –',
    '  Week of 1 Jun  2 of 2      0            –',
    '  Before 13 Apr  1 of 2      0            –',
  ]);
  expect(screenOf(play(events), 46).filter(({ length }) => length > 46)).toEqual([]);
});

test('an older review counts on its last day, also after another rating', () => {
  const old = withoutRatings(play('5 good a, 4 good a, 2 good a'));
  expect(screenOf(play('0 again a', old)).slice(-3)).toEqual([
    '  Today       –           1            0 of 1',
    '  Mon 15 Jun  –           1            –',
    '  Not listed, for lack of a date: 2 earlier ratings.',
  ]);
});

test('an import adds what the other copy has practised since, once and in either direction', () => {
  const shared = play('3 good a, 3 wrong a');
  const [here, there] = [play('2 again a, 2 right b', shared), play('1 good a, 1 right a, 1 easy b', shared)];
  const merged = mergeRecords(here, there);
  expect(recordOf(merged)?.periods).toEqual(recordOf(play('1 good a, 1 right a, 1 easy b', here))?.periods);
  expect(merged.interview['task-01-a']?.['one']?.due).toBe(there.interview['task-01-a']?.['one']?.due);
  expect(mergeRecords(there, here)).toEqual(merged);
  for (const again of [here, there, merged, withoutRatings(there)]) expect(mergeRecords(merged, again)).toEqual(merged);
  expect(summarizeImport({ counts: { file: 0 }, before: here, after: merged })).toBe(
    'Imported 1 quiz answer and 2 card ratings.',
  );
  expect(summarizeImport({ counts: {}, before: merged, after: merged })).toBe('Nothing new was imported.');
});

test.each([
  [{ best: 9, last: 5 }, 'Imported 1 file and points.'],
  [{ best: 7, last: 3 }, 'Imported 1 file and points.'],
  [{ best: 7, last: 0 }, 'Imported 1 file.'],
])('an import that turns 5 points, and 7 at best, into %o says: %s', (entry, summary) => {
  const before = { ...NONE, progress: { a: { best: 7, last: 5 } } };
  expect(summarizeImport({ counts: { file: 1 }, before, after: { ...NONE, progress: { a: entry } } })).toBe(summary);
});
