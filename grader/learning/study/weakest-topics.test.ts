import { expect, test } from 'vitest';
import { withDiagnosedMistakes, withQuizOutcome, type PracticeRecords } from '../progress/weak-spots.ts';
import { fakeQuestion } from '../../testing/fake-question.ts';
import { fakeTask } from '../../testing/fake-task.ts';
import { createFsrsScheduler } from './fsrs-schedule.ts';
import { forwardReason, type StudyHistory } from './history.ts';
import { grades, type Review } from './review.ts';
import { describeWeakestTopics } from './weakest-topics.ts';
import { steppedResult } from '../../testing/stepped-result.ts';

const schedule = createFsrsScheduler();
const questions = ['a', 'b', 'c', 'd'].map((id) =>
  fakeQuestion(fakeTask(id, { title: id }), id, { mistakes: [id.toUpperCase()] }),
);

/** Plays events such as `wrong a`, `good a` or `bug a A`, one minute apart. `sleep` takes a day. */
function historyAfter(events: string): StudyHistory {
  const reviews = new Map<string, Review>();
  let practice: PracticeRecords = {};
  let minutes = 0;
  for (const [kind, id = '', mistake = ''] of events.split(', ').map((event) => event.split(' '))) {
    minutes += kind === 'sleep' ? 24 * 60 : 1;
    const now = new Date(minutes * 60_000);
    const grade = grades.find((one) => one === kind);
    if (grade) reviews.set(id, schedule(reviews.get(id), grade, now));
    if (kind === 'right' || kind === 'wrong')
      practice = withQuizOutcome(practice, { lesson: id, card: id, isCorrect: kind === 'right' }, now);
    if (kind === 'bug') practice = withDiagnosedMistakes(practice, [{ ...steppedResult('-', mistake), task: id }], now);
  }
  return { practice, reviewOf: ({ slug }) => reviews.get(slug) };
}

test.each([
  ['right a, hard b', '', ''],
  ['easy a, wrong a', 'a', 'a'],
  ['wrong a, right a', '', 'a'],
  ['wrong a, good a', '', ''],
  ['wrong a, wrong a, good a', 'a', ''],
  ['wrong removed', '', ''],
  ['right a, easy a, bug a A', 'a', 'a'],
  ['bug a A, right a', '', 'a'],
  ['bug a A, good a, bug a A', '', ''],
  ['bug a B, good a', 'a', 'b'],
  ['bug a B, again b', 'ab', ''],
  ['bug a UNMAPPED', 'a', ''],
  ['bug a UNMAPPED, good a', '', ''],
  ['again a, good a', 'a', ''],
  ['again a, good a, sleep, good a', '', ''],
])('after "%s", the weak lessons are "%s" and the questions brought forward "%s"', (events, weak, forward) => {
  const history = historyAfter(events);
  expect(
    describeWeakestTopics(questions, history)
      ?.match(/(?<=“)./g)
      ?.join('') ?? '',
  ).toBe(weak);
  expect(questions.flatMap((one) => (forwardReason(one, history) ? one.slug : [])).join('')).toBe(forward);
});

test('names the three weakest lessons with their evidence', () => {
  expect(
    describeWeakestTopics(questions, historyAfter('again a, wrong b, wrong c, wrong c, wrong d, wrong d, bug d D')),
  ).toBe(
    'Your weakest topics are “d” (wrong quiz answers, a mistake in your code), “c” (wrong quiz answers) and “a” (a forgotten answer).',
  );
});

function withoutRatings({ reviewOf }: StudyHistory, practice: PracticeRecords): StudyHistory {
  return {
    practice,
    reviewOf: (question) => {
      const review = reviewOf(question);
      if (!review) return undefined;
      const { ratings: _ratings, ...older } = review;
      return older;
    },
  };
}

test('finds a forgotten question in a practice history that predates the ratings', () => {
  const practice = { a: { answers: [], mistakes: {}, forgotten: { a: new Date(60_000).toISOString() } } };
  expect(describeWeakestTopics(questions, withoutRatings(historyAfter('again a, good a'), practice))).toContain('“a”');
});

test('finds a forgotten question in a schedule that predates the practice history', () => {
  const history = withoutRatings(historyAfter('easy a, sleep, again a'), {});
  expect(describeWeakestTopics(questions, history)).toBe('Your weakest topic is “a” (a forgotten answer).');
});

test('a recorded mistake that the lesson asks for is no weakness', () => {
  const steps = [{ title: '', functions: [], plannedMistakes: ['A'] }];
  const withTrap = [fakeQuestion(fakeTask('a', { title: 'a', steps }), 'a')];
  expect(describeWeakestTopics(withTrap, historyAfter('bug a A'))).toBeNull();
  expect(describeWeakestTopics(withTrap, historyAfter('bug a B'))).toContain('a mistake in your code');
});
