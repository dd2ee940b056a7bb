import { expect, test } from 'vitest';
import { planNewView } from '../../../../../solutions/electives/view-change/view-change.ts';
import { onCommit, onPrepare, onPrePrepare } from '../../../../../solutions/task-17-pbft/pbft.ts';
import type { PbftContext, PbftState } from '../../../../api/harness.ts';
import { figureOf, sampleQuestions } from '../../../../testing/quiz/sample-questions.ts';

// The oracles give the messages that a question shows to the reference solutions.

const asking = (words: string) => {
  const questions = sampleQuestions('certificates', 100).filter(({ prompt }) => prompt.includes(words));
  expect(questions.length).toBeGreaterThan(20);
  return questions;
};

function messagesOf(rows: readonly (readonly string[])[]) {
  return rows.flatMap(([label = '', signers = '']) => {
    const [type = '', view, digest] = label.split(/[ (),]+/);
    const content = { type, view: Number(view), seq: 1, digest, request: { client: 'C1', signer: 'C1', op: digest } };
    return signers.split(' ').map((signer) => ({ ...content, signer, replica: signer }));
  });
}

/** Returns the types of the messages that the reference sends as S3. */
function sentAfter(messages: ReturnType<typeof messagesOf>): readonly string[] {
  const sent = new Set<string>();
  const state = {
    config: { quorum: 5 },
    view: 1,
    low: 0,
    high: 9,
    log: {},
    sessions: {},
    lastExecuted: 0,
  } as PbftState;
  const ctx = {
    id: 'S3',
    peers: ['S1', 'S2', 'S4', 'S5', 'S6', 'S7'],
    primaryOf: (view: number) => `S${view + 1}`,
    digest: ({ op }: { op: string }) => op,
    verify: () => true,
    sign: (content: object) => content,
    execute: () => null,
    send: (_: string, { type }: { type: string }) => sent.add(type),
  } as unknown as PbftContext;
  const handlers = { 'pre-prepare': onPrePrepare, 'prepare': onPrepare, 'commit': onCommit };
  for (const message of messages.filter(({ signer }) => signer !== 'S3'))
    handlers[message.type as keyof typeof handlers](state, message as never, ctx);
  return [...sent];
}

test.for([
  ['prepared', 'commit'],
  ['committed', 'reply'],
] as const)('a number is %s if the reference sends a %s', ([word, proof]) => {
  for (const question of asking(word)) {
    const slots = question.figures.map((_, i) => messagesOf(figureOf(question, 'table', i).rows));
    expect(question.key).toEqual(slots.flatMap((slot, i) => (sentAfter(slot).includes(proof) ? String(i + 1) : [])));
    for (const slot of slots)
      expect(slot.filter(({ signer }) => signer === 'S3').map(({ type }) => type)).toEqual(
        sentAfter(slot).filter((type) => type !== proof),
      );
    const deviating = slots.flatMap((slot) =>
      slot.filter(
        ({ type, view, digest, signer }) =>
          view !== 1 || digest !== slot[0]?.digest || (type === 'prepare' && signer === 'S2'),
      ),
    );
    expect(new Set(deviating.map(({ signer }) => signer)).size).toBeLessThanOrEqual(2);
  }
});

test('the reference plans the same new view, and one liar explains the reports', () => {
  for (const question of asking('NEW-VIEW')) {
    const [checkpoints = [], ...rows] = figureOf(question, 'table').rows;
    const reports = [1, 2, 3].map((column) => ({
      checkpoint: { seq: Number(checkpoints[column]) },
      prepared: rows.flatMap((row) => {
        const [seq, view, request] = `${row[0]} ${row[column]}`.match(/\d+|[A-Z]/g) ?? [];
        return request ? { prePrepare: { seq: Number(seq), view: Number(view), request } } : [];
      }),
    }));
    expect(new Set(planNewView(reports as never).map(({ request }) => request ?? 'null'))).toEqual(
      new Set(question.key),
    );
    for (const { checkpoint, prepared } of reports)
      expect(prepared.filter(({ prePrepare }) => prePrepare.seq <= checkpoint.seq)).toEqual([]);
    // View 1 can start empty from the reports of S2, a liar, and a replica that prepared nothing in view 0.
    expect(reports.some(({ prepared }) => prepared.every(({ prePrepare }) => prePrepare.view === 1))).toBe(true);
  }
});
