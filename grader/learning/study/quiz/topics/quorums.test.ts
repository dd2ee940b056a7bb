import { expect, test } from 'vitest';
import type { QuizQuestion } from '../question.ts';
import { figureOf, sampleQuestions, subsetsOf } from '../../../../testing/quiz/sample-questions.ts';

const questions = sampleQuestions('quorums', 300);
const numbersIn = (text = '') => (text.match(/\d+/g) ?? []).map(Number);
const upTo = (last: number) => Array.from({ length: last + 1 }, (_, i) => i);

/** Tries every split of the correct servers into two camps. The Byzantine ones vote with both. */
const isSafe = (servers: number, byzantine: number, quorum: number) =>
  upTo(servers - byzantine).every((camp) => camp + byzantine < quorum || servers - camp < quorum);

function serversOf(question: QuizQuestion) {
  return figureOf(question, 'table').rows.flatMap((row) => {
    const [voters = 0, down = 0] = numbersIn(row.at(-1));
    return upTo(voters - 1).map((i) => ({ site: row[0], ms: numbersIn(row[1])[0] ?? 0, isUp: i < voters - down }));
  });
}

const oracles: Record<string, (question: QuizQuestion, numbers: number[]) => unknown[]> = {
  'How many voting servers': (_, [voters = 0]) => [upTo(voters).findLast((down) => isSafe(voters, 0, voters - down))],
  'How many Byzantine': (_, [n = 0]) => [upTo(n).findLast((f) => upTo(n - f).some((quorum) => isSafe(n, f, quorum)))],
  'What is the smallest quorum': (_, [f = 0, n = 0]) => [upTo(n).find((quorum) => isSafe(n, f, quorum))],
  'Which sites': (question) => {
    const servers = serversOf(question);
    const factor = question.setting.join().includes('Tendermint') ? 2 : 1;
    return [...new Set(servers.map(({ site }) => site))].filter((lost) => {
      const left = servers.filter(({ site, isUp }) => isUp && site !== lost).length;
      return left > factor * (servers.length - left);
    });
  },
  'How many milliseconds': (question) => {
    const followers = serversOf(question).slice(1);
    const quorums = subsetsOf(followers.filter(({ isUp }) => isUp)).filter(({ length }) =>
      isSafe(followers.length + 1, 0, length + 1),
    );
    return [Math.min(...quorums.map((quorum) => Math.max(...quorum.map(({ ms }) => ms))))];
  },
};

test.for(Object.entries(oracles))('the key of "%s" agrees with a search', ([opening, oracle]) => {
  const asked = questions.filter(({ prompt }) => prompt.startsWith(opening));
  expect(asked.length).toBeGreaterThan(30);
  for (const question of asked)
    expect(question.key).toEqual(oracle(question, numbersIn(question.setting[0])).map(String));
});

test('every variant has an oracle', () => {
  expect(new Set(questions.map(({ prompt }) => prompt)).size).toBe(Object.keys(oracles).length);
});

test('a misconception about latency leads to one of the round trips', () => {
  for (const question of sampleQuestions('quorums', 1000).filter(({ prompt }) => prompt.includes('milliseconds')))
    for (const { answer } of question.misconceptions)
      expect(serversOf(question).map(({ ms }) => String(ms))).toContain(answer[0]);
});
