import { expect, test } from 'vitest';
import { withQuizOutcome, type PracticeRecords } from '../../../learning/progress/weak-spots.ts';
import type { Question } from '../../../learning/study/questions.ts';
import type { Review, ReviewScheduler } from '../../../learning/study/review.ts';
import { describeWeakestTopics } from '../../../learning/study/weakest-topics.ts';
import { plain } from '../../../learning/report/terminal/layout/paint.ts';
import { fakeQuestion } from '../../../testing/fake-question.ts';
import { fakeTask } from '../../../testing/fake-task.ts';
import { drill } from './drill.ts';
import type { PromptReply } from '../terminal/prompt.ts';

const options = { root: '/book', width: 80, paint: plain };
const task = fakeTask('task-03-commitment', { title: 'Commitment' });
const questionOf = (slug: string): Question =>
  fakeQuestion(task, slug, { question: `The ${slug}?`, answer: `Its **${slug}** answer.` });
const threeQuestions = ['first', 'second', 'third'].map(questionOf);
const start = new Date('2026-01-01T00:00:00.000Z');
const MINUTE_MS = 60_000;

/** Fake scheduler: "again" is due in a minute; "hard", "good" and "easy" in 2, 3 and 4 days. */
const schedule: ReviewScheduler = (review, grade, now) => {
  const wait = { again: MINUTE_MS, hard: 2, good: 3, easy: 4 }[grade];
  const due = new Date(now.getTime() + (grade === 'again' ? wait : wait * 24 * 60 * MINUTE_MS)).toISOString();
  return {
    asked: now.toISOString(),
    due,
    phase: 'review',
    step: 0,
    stability: 1,
    difficulty: 5,
    times: (review?.times ?? 0) + 1,
    lapses: 0,
  };
};

/** Runs a drill with scripted input, one line every 30 seconds, followed by end of input. */
async function drillWithInput(
  lines: readonly (string | PromptReply)[],
  reviews: Readonly<Record<string, Review>> = {},
  questions: readonly Question[] = threeQuestions,
  practice: PracticeRecords = {},
) {
  const history = { practice, reviewOf: ({ slug }: Question) => reviews[slug] };
  const input = [...lines];
  const out: string[] = [];
  const kept: (readonly [string, string])[] = [];
  let nowMs = start.getTime();
  const end = await drill(
    {
      questions,
      schedule,
      history,
      weakestTopics: async () => describeWeakestTopics(questions, history),
      now: () => new Date(nowMs),
      print: (more) => out.push(...more),
      ask: async (prompt) => {
        nowMs += MINUTE_MS / 2;
        const next = input.shift() ?? { kind: 'ended' };
        out.push(prompt + (typeof next === 'string' ? next : `(${next.kind})`));
        return typeof next === 'string' ? { kind: 'line', text: next } : next;
      },
      saveAnswer: async ({ slug }, { review: { due } }) => {
        kept.push([slug, due.slice(0, 10)]);
      },
    },
    options,
  );
  return { end, kept, left: input.length, out: out.join('\n') };
}

const reviewed = (due: string): Review => ({ ...schedule(undefined, 'good', start), due });

test("shows a question and its model answer, then saves the learner's rating", async () => {
  const { out, kept, end } = await drillWithInput(['a majority', '3', 'q']);
  expect({ kept, end }).toEqual({ kept: [['first', '2026-01-04']], end: 'done' });
  expect(out).toMatchInlineSnapshot(`
    "3 questions: 3 new.
    Answer aloud or type your answer; it is not graded. Press Enter to see the model
    answer, then rate your own.

    task-03 Commitment                                                  new, 3 to go

      The first?

      Enter for the answer, q to quit> a majority

      Its first answer.

      task-03 demonstrates this: npx grade task-03 (lesson:
      tasks/task-03-commitment/README.md)

      1 again (1 minute)  2 hard (2 days)  3 good (3 days)  4 easy (4 days)
      How did it go? 1 to 4, q to quit> 3

    task-03 Commitment                                                  new, 2 to go

      The second?

      Enter for the answer, q to quit> q

    1 answer: 1 good. 2 more to go: run the same command to continue."
  `);
});

test('asks questions in order and accepts ratings as words or digits', async () => {
  const { kept, out } = await drillWithInput(['', 'good', '', ' EASY ', '', '2']);
  expect(kept).toEqual([
    ['first', '2026-01-04'],
    ['second', '2026-01-05'],
    ['third', '2026-01-03'],
  ]);
  expect(out).toMatch(/3 answers: 1 hard, 1 good, 1 easy\. That is all for now\. The next is due in 2\s+days\.$/);
});

test('asks due questions first and repeats a forgotten one in the same drill', async () => {
  const { kept } = await drillWithInput(['', '1', '', '3', '', '3', '', '4'], {
    second: reviewed('2026-01-01T00:00:00.000Z'),
    third: reviewed('2026-01-09T00:00:00.000Z'),
  });
  expect(kept.map(([slug]) => slug)).toEqual(['second', 'first', 'second']);
});

test('repeats a forgotten last question immediately', async () => {
  const { kept, out } = await drillWithInput(['', '3', '', '3', '', '1', '', '1', '', '2']);
  expect(kept.map(([slug]) => slug)).toEqual(['first', 'second', 'third', 'third', 'third']);
  expect(out).toContain('That is all for now.');
});

test('asks at most ten new questions in addition to the due ones', async () => {
  const many = Array.from({ length: 13 }, (_, i) => questionOf(`${i + 1}.`));
  const { kept, out } = await drillWithInput(
    Array.from({ length: 40 }, (_, i) => (i % 2 === 0 ? '' : '3')),
    { '13.': reviewed('2026-01-01T00:00:00.000Z') },
    many,
  );
  expect(kept.map(([slug]) => Number(slug))).toEqual([13, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10]);
  expect(out).toContain('13 questions: 1 due, 12 new. New ones come 10 at a time.');
  expect(out).toContain('asked 1 time before, 11 to go');
  expect(out.replaceAll('\n', ' ')).toContain(
    'That is all for now. The next is due in 3 days. 2 new ones are left for another day',
  );
});

test('prompts again after an invalid rating', async () => {
  const { kept, out } = await drillWithInput(['', '5', '', '3', 'q']);
  expect(kept).toHaveLength(1);
  expect(out.match(/Type 1, 2, 3 or 4/g)).toHaveLength(2);
});

test.each([
  [['q'], 'done', 0],
  [[' Quit '], 'done', 0],
  [['', 'q'], 'done', 0],
  [['', '3', { kind: 'ended' }], 'done', 1],
  [['', { kind: 'interrupted' }], 'interrupted', 0],
  [['', '3', { kind: 'interrupted' }], 'interrupted', 1],
] as const)('input %j ends the drill with earlier ratings saved', async (lines, end, answers) => {
  const outcome = await drillWithInput(lines);
  expect({ end: outcome.end, answers: outcome.kept.length, left: outcome.left }).toEqual({ end, answers, left: 0 });
  expect(outcome.out).toContain('run the same command to continue');
});

test('does not quit on an answer that merely starts with q', async () => {
  expect((await drillWithInput(['quorums share a server', '3', 'q'])).kept).toHaveLength(1);
});

test('prints a notice and asks nothing when no question is due', async () => {
  const later = Object.fromEntries(threeQuestions.map(({ slug }) => [slug, reviewed('2026-01-03T00:00:00.000Z')]));
  const { out, end } = await drillWithInput([], later);
  expect({ out, end }).toMatchInlineSnapshot(`
    {
      "end": "done",
      "out": "Nothing is due: all 3 questions are scheduled for later, the next in 2 days. To
    practise anyway, run \`npx grade interview\` with your selection and --all.",
    }
  `);
});

test('asks a question that is brought forward first and once, even if the clock was set back', async () => {
  const practice = withQuizOutcome({}, { lesson: task.id, card: 'third', isCorrect: false }, new Date('2026-01-02'));
  const reviews = { second: reviewed('2026-01-01T00:00:00.000Z'), third: reviewed('2026-01-09T00:00:00.000Z') };
  const { kept, out } = await drillWithInput(['', '3', '', '3', '', '3', '', '3'], reviews, threeQuestions, practice);
  expect(kept.map(([slug]) => slug)).toEqual(['third', 'second', 'first']);
  expect(out).toContain('3 questions: 2 due, 1 new.');
  expect(out).toContain('3 to go\nBrought forward: you got a quiz question on this wrong.');
  expect(out).toContain('Your weakest topic is “Commitment”');
});
