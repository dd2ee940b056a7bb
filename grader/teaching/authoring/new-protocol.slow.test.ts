import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { gradeIn } from '../../testing/cli/grade-in.ts';
import { readLastRun } from '../../learning/progress/last-run.ts';
import { placeOf } from '../../grading/results/place.ts';
import type { RunResult } from '../../grading/results/model.ts';
import { workbookWithProtocol } from '../../testing/workbook-with-protocol.ts';

/** Checks that a protocol fits in one folder, by adding a token ring and a task for it to a copy of the grader. */
const book = await workbookWithProtocol("export { tokenRing } from './testing/token-ring/index.ts';");
const task = 'task-77-token-ring';
const { grade } = gradeIn(book);

const reference = `
import type { Context, RingState, Token } from '#tasks/${task}';

/** A token arrives, perhaps not for the first time. */
export function onToken(state: RingState, token: Token, ctx: Context): void {
  if (token.turn <= state.turn) return;
  state.turn = token.turn;
  state.holds = true;
  void ctx.persist();
}

/** The token has been here for long enough. */
export function passOn(state: RingState, ctx: Context): void {
  const ring = [ctx.id, ...ctx.peers].sort();
  state.holds = false;
  void ctx.persist();
  ctx.send(ring[(ring.indexOf(ctx.id) + 1) % ring.length] ?? ctx.id, { type: 'token', turn: state.turn + 1 } as Token);
}
`;

const contract = `
import type { Context, Message } from '#harness';
export type { Context } from '#harness';
export interface RingState { holds: boolean; turn: number }
export interface Token extends Message { readonly type: 'token'; readonly turn: number }
export interface Exports {
  /** Handles a token, which may be a duplicate. */
  onToken(state: RingState, token: Token, ctx: Context): void;
  /** Passes the token to the next server. */
  passOn(state: RingState, ctx: Context): void;
}
`;

const clusterSuite = `
import { simulate, test } from '#harness/suite';
test('one server holds the token, though each message comes twice', () =>
  simulate({ scenario: { name: 'five servers in a ring', servers: 5, network: { duplication: 1, lateMsMax: 90 }, script: [{ do: 'wait', ms: 400 }] }, checkers: ['ONE-TOKEN'], seeds: 10 }));
`;

const exhaustiveSuite = `
import { explore, test } from '#harness/suite';
const rule = { id: 'TOKEN', name: 'The token goes round', source: 'Le Lann 1977' };
test('one server holds the token, in every order of messages', () =>
  explore({
    name: 'three servers in a ring; messages arrive in any order, again and again, or never',
    servers: 3,
    network: 'reordering',
    may: [{ do: 'fire', timer: 'pass', times: 4 }],
    goals: [{ node: 'S1', when: [{ field: 'turn', is: 3 }], otherwise: 'The token never comes back to S1.', rule }],
    checkers: ['ONE-TOKEN'],
  }));
`;

const manifest = {
  title: 'Token ring',
  subtrack: 'Rings',
  difficulty: 'intermediate',
  concepts: [],
  needs: [],
  file: 'token-ring.ts',
  part: 'ring',
  exports: ['onToken', 'passOn'],
  reaches: ['tokens taken'],
  tests: [
    {
      name: 'one server holds the token, though each message comes twice',
      suite: 'cluster',
      points: 10,
      source: 'Le Lann 1977',
    },
    {
      name: 'one server holds the token, in every order of messages',
      suite: 'exhaustive',
      points: 10,
      source: 'Le Lann 1977',
    },
  ],
};

beforeAll(async () => {
  expect(await grade('dev', 'new', 'token-ring', '--number', '77', '--part', 'ring')).toMatchObject({
    code: 0,
    err: '',
  });
  book.write(`tasks/${task}/contract.ts`, contract);
  book.write(`tasks/${task}/task.json`, JSON.stringify(manifest));
  rmSync(join(book.root, `tasks/${task}/hidden/unit.test.ts`));
  book.write(`tasks/${task}/hidden/cluster.test.ts`, clusterSuite);
  book.write(`tasks/${task}/hidden/exhaustive.test.ts`, exhaustiveSuite);
  book.write(`solutions/${task}/token-ring.ts`, reference);
});

async function gradeCode(code: string): Promise<RunResult> {
  book.write(`tasks/${task}/token-ring.ts`, code);
  const { out, err } = await grade('77', '--json');
  expect(err).toBe('');
  return JSON.parse(out) as RunResult;
}

describe('a token ring, added as one folder', () => {
  test('is simulated and explored', async () => {
    const { tasks } = await gradeCode(reference);
    expect(tasks[0]).toMatchObject({ points: 20, tests: [{ verdict: 'pass' }, { verdict: 'pass' }] });
    expect((await readLastRun(book.root, task)).result?.tests[0]?.runs).toBe(10);
  });

  test('has its failing runs shrunk, replayed, diagnosed and drawn', async () => {
    const { tasks } = await gradeCode(reference.replace('if (token.turn <= state.turn) return;', ''));
    const [result] = tasks;
    expect(result?.tests.map(({ verdict, failure }) => [verdict, failure?.rule?.id])).toEqual([
      ['fail', 'ONE-TOKEN'],
      ['fail', 'ONE-TOKEN'],
    ]);
    expect(result && placeOf(result)).toMatchObject({ function: 'onToken' });
    const replay = await grade('replay', '77');
    expect(replay.out).toMatch(
      /S1 ──token\(turn 1\)──▶ S2\n[^]*S2 has the token[^]*S1 ──token\(turn 1\)──▶ S2\n[^]*S2 has the token/,
    );
    expect(await grade('report', '77')).toMatchObject({ code: 0, err: '' });
    // The diagram's server labels come from the protocol.
    expect(readFileSync(join(book.root, '.grade/report.html'), 'utf8')).toContain('holds the token');
  });
});
