import { expect, test } from 'vitest';
import * as reference from '../../../../../solutions/task-20-tendermint/tendermint.ts';
import type { Step, TendermintContext, ValidatorState } from '../../../../api/harness.ts';
import type { QuizQuestion } from '../question.ts';
import { figureOf, sampleQuestions } from '../../../../testing/quiz/sample-questions.ts';

// The oracle performs the table's rounds on the reference solution, with S4 as the Byzantine validator.

const questions = sampleQuestions('locks', 100);

function replay(question: QuizQuestion, id: string) {
  const [[, ...values] = [], ...rows] = figureOf(question, 'table').rows;
  const validators = rows.map(([label = '', ...cells]) => ({
    name: label.slice(0, 2),
    power: Number(label[4]),
    cells,
  }));
  const state = {
    height: 1,
    round: 0,
    step: 'propose',
    lockedValue: null,
    lockedRound: -1,
    validRound: -1,
    signed: {},
    log: {},
    own: {},
  } as ValidatorState;
  const votes = new Map<string, string>();
  const timeouts = new Set<string>();
  const ctx = {
    id,
    totalPower: validators.reduce((total, { power }) => total + power, 0),
    power: (signer: string) => validators.find(({ name }) => name === signer)?.power,
    proposer: (_: number, round: number) => `S${round + 1}`,
    getValue: () => values[state.round],
    idOf: String,
    isValid: () => true,
    persist: () => undefined,
    sign: (content: object) => ({ ...content, signer: id }),
    broadcast: (vote: { type: string; round: number; id: string | null }) =>
      votes.set(`${vote.type} ${vote.round}`, vote.id ?? 'nil'),
    schedule: ({ step, round }: { step: Step; round: number }) => timeouts.add(`${step} ${round}`),
  } as unknown as TendermintContext;
  const signed = (signer: string, content: object) => ({ signer, height: 1, round: state.round, ...content }) as never;
  const propose = (value: string, validRound: number) =>
    reference.onProposal(state, signed(`S${state.round + 1}`, { type: 'proposal', value, validRound }), ctx);
  const prevote = (signer: string, cell = '') =>
    reference.onPrevote(state, signed(signer, { type: 'prevote', id: cell === 'nil' ? null : cell[0] }), ctx);
  const expire = (step: Step) => {
    if (timeouts.has(`${step} ${state.round}`))
      reference.onTimeout(state, { step, height: 1, round: state.round }, ctx);
  };
  const others = validators.filter(({ name }) => name !== id);

  reference.onStart(state, ctx);
  for (const [round, value] of values.entries()) {
    const shown = validators.find(({ name }) => name === id)?.cells[round]?.replace('*', '');
    if (id !== 'S5' && shown === 'nil') expire('propose');
    propose(value, -1);
    expect(votes.get(`prevote ${round}`)).toBe(shown);
    if (id === 'S5') {
      for (const { name, cells } of others) if (!cells[round]?.endsWith('*')) prevote(name, cells[round]);
      expire('prevote');
      expect(state.step).toBe('precommit');
      for (const { name, cells } of others) prevote(name, cells[round]);
    } else {
      prevote('S4', 'nil');
      for (const { name, cells } of others) {
        if (name !== 'S4' && state.step === 'prevote') prevote(name, cells[round]);
        expire('prevote');
      }
    }
    for (const { name } of others) reference.onPrecommit(state, signed(name, { type: 'precommit', id: null }), ctx);
    expire('precommit');
  }
  return { state, ctx, votes, propose, precommits: values.map((_, round) => votes.get(`precommit ${round}`)) };
}

const oracles: Record<string, (question: QuizQuestion) => unknown> = {
  'precommit': (question) => ['A', 'B', 'C'].filter((value) => replay(question, 'S5').precommits.includes(value)),
  'locked on': (question) => [replay(question, 'S5').state.lockedValue ?? 'none'],
  'prevote': (question) =>
    figureOf(question, 'table', 1).rows.flatMap(([option, value = '', validRound]) => {
      const { propose, votes } = replay(question, 'S5');
      propose(value, Number(validRound));
      return votes.get('prevote 3') === value ? option : [];
    }),
};

test.for(Object.entries(oracles))('the key of "%s" is what the reference does', ([words, oracle]) => {
  const asked = questions.filter(({ prompt }) => prompt.includes(words));
  expect(asked.length).toBeGreaterThan(20);
  for (const question of asked) expect(question.key, JSON.stringify(question.figures)).toEqual(oracle(question));
});

test('correct validators with more than two thirds of the power cast the table’s votes', () => {
  for (const question of questions) {
    for (const id of ['S1', 'S2', 'S3']) {
      const { state, ctx, precommits } = replay(question, id);
      expect([state.round, state.validRound, precommits]).toEqual([3, -1, ['nil', 'nil', 'nil']]);
      expect(3 * ctx.power('S4')).toBeLessThan(ctx.totalPower);
    }
  }
});
