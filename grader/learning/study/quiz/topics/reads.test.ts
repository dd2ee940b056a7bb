import { expect, test } from 'vitest';
import type { QuizQuestion } from '../question.ts';
import { figureOf, sampleQuestions } from '../../../../testing/quiz/sample-questions.ts';

const questions = sampleQuestions('reads', 80);

function operationsOf(question: QuizQuestion) {
  return figureOf(question, 'history').operations.map(({ label, start, end }) => {
    const [client, verb, value] = label.split(/[ ,]/);
    return { client, verb, value, start, end: label.includes('times out') ? Infinity : end };
  });
}

function permutationsOf<T>(items: readonly T[]): T[][] {
  if (items.length === 0) return [[]];
  return items.flatMap((first, i) => permutationsOf(items.toSpliced(i, 1)).map((rest) => [first, ...rest]));
}

/** Returns the unknown read's result if the order is legal. A write that comes last is as good as lost. */
function resultOf(order: ReturnType<typeof operationsOf>): string | undefined {
  let [register, result]: (string | undefined)[] = ['0'];
  for (const [i, { verb, value, start }] of order.entries()) {
    if (order.slice(i).some(({ end }) => end < start)) return undefined;
    if (verb === 'writes') register = value;
    else if (value === '?') result = register;
    else if (value !== register) return undefined;
  }
  return result;
}

test('the key has the results of all legal orders', () => {
  for (const question of questions) {
    const results = permutationsOf(operationsOf(question)).flatMap((order) => resultOf(order) ?? []);
    expect(results).not.toEqual([]);
    expect(question.key).toEqual([...new Set(results)].sort());
  }
});

test('a witness gives a legal order, or precedences that the history has', () => {
  for (const question of questions) {
    const by = (client?: string) => operationsOf(question).filter((one) => one.client === client);
    for (const { option, text } of question.witnesses) {
      if (option === undefined) continue;
      if (question.key.includes(option)) {
        const order = (text.match(/\b[A-F]\b/g) ?? []).flatMap(by);
        expect([order.length, resultOf(order)]).toEqual([6, option]);
        continue;
      }
      const claims = [...text.matchAll(/([A-F])'s [\w ]+? ends before ([A-F])'s/g)];
      expect(claims, text).not.toEqual([]);
      for (const [, a, b] of claims) expect(by(a)[0]?.end).toBeLessThan(by(b)[0]?.start ?? 0);
    }
  }
});
