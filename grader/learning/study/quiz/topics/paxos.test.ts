import { expect, test } from 'vitest';
import { figureOf, sampleQuestions, subsetsOf } from '../../../../testing/quiz/sample-questions.ts';

const questions = sampleQuestions('paxos', 200);
const [proposing, choosing] = ['several', 'one'].map((kind) => questions.filter(({ form }) => form.kind === kind));

/** Lamport's P2c, for the proposals that each acceptor has accepted. */
function mayPropose(
  acceptors: readonly { ballot: number; value: string }[][],
  ballot: number,
  value: string,
  isOwn: boolean,
) {
  return subsetsOf(acceptors).some((quorum) => {
    const reported = quorum.flat().filter((one) => one.ballot < ballot);
    const isForced = reported.some(
      (one) => one.value === value && reported.every((other) => other.ballot <= one.ballot),
    );
    return quorum.length >= 3 && (reported.length === 0 ? isOwn : isForced);
  });
}

test('a value may be proposed if some majority allows it', () => {
  expect(proposing?.length).toBeGreaterThan(50);
  for (const question of proposing ?? []) {
    const acceptors = figureOf(question, 'table').rows.map(([, ballot, value = '']) =>
      value === '-' ? [] : [{ ballot: Number(ballot), value }],
    );
    expect(question.key).toEqual(
      ['W', 'X', 'Y', 'Z'].filter((value) => mayPropose(acceptors, 99, value, value === 'W')),
    );
    for (const { text } of question.witnesses) expect(text).toMatch(/S\d, S\d and S\d|every acceptor/);
  }
});

test('the history obeys Paxos, and a value is chosen if a majority shares a proposal', () => {
  expect(choosing?.length).toBeGreaterThan(50);
  for (const question of choosing ?? []) {
    const acceptors = figureOf(question, 'table').rows.map(([, text = '']) =>
      [...text.matchAll(/(\d+), (\w)/g)].map(([, ballot, value = '']) => ({ ballot: Number(ballot), value })),
    );
    for (const { ballot, value } of acceptors.flat()) expect(mayPropose(acceptors, ballot, value, true)).toBe(true);
    const chosen = subsetsOf(acceptors)
      .filter(({ length }) => length >= 3)
      .flatMap((quorum) =>
        quorum.flat().filter(({ ballot }) => quorum.every((all) => all.some((one) => one.ballot === ballot))),
      );
    expect(question.key).toEqual(chosen.length === 0 ? ['none'] : [...new Set(chosen.map(({ value }) => value))]);
  }
});
