import { copyFileSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { emptyWorkbook } from '../../../testing/workbook.ts';
import { findTypeErrors } from './type-errors.ts';

const { root } = emptyWorkbook();
const tasks = join(import.meta.dirname, '../../../../tasks');

/** Checks code against a real task's contract. The code starts on line 1. */
function errorsOf(task: string, code: string) {
  const folder = join(root, 'tasks', task);
  mkdirSync(folder, { recursive: true });
  copyFileSync(join(tasks, task, 'contract.ts'), join(folder, 'contract.ts'));
  writeFileSync(join(folder, 'part.ts'), `import type * as H from '#harness'; ${code}`);
  return findTypeErrors(join(folder, 'part.ts'));
}

const ELECTION = 'task-05-election-restriction';
const messagesOf = (task: string, code: string) => errorsOf(task, code).map(({ message }) => message);
const inVoteHandler = (body: string) =>
  messagesOf(ELECTION, `export async function onRequestVote(state: H.RaftState, m, ctx: H.RaftContext) { ${body} }`);

describe('a missing field', () => {
  test('is found although another field has the wrong type', () => {
    const code = `function request(state: H.RaftState, ctx: H.RaftContext): H.RequestVote {
      return { type: 'RequestVote', term: 1, lastLogIndex: 0, lastLogTerm: ctx.log.termAt(state, 0) };
    }
    export function startElection(state, ctx) { ctx.send('S2', request(state, ctx)); }
    export function onVoteReply(state, answer, ctx) { startElection(state, ctx); }`;
    expect(errorsOf(ELECTION, code)).toEqual([
      {
        line: 2,
        kind: 'missing-field',
        message: 'your RequestVote has no candidateId.',
        functions: ['startElection'],
        runsOn: [2],
      },
    ]);
  });

  test.each([
    'return { term: 1 };',
    'return { term: 1 } as any;',
    'ctx.reply({ term: 1 });',
    'const reply = { term: 1 }; return m.term > 1 ? reply : undefined;',
    'const refuse = async () => ({ term: 1 }); return await refuse();',
    'const answer = (reply) => ctx.reply(reply); answer({ term: 1 });',
    'const reply: H.RequestVoteReply = { term: 1 }; return reply;',
  ])('is reported once in %s', (body) => {
    expect(inVoteHandler(body)).toEqual(['your RequestVoteReply has no voteGranted.']);
  });

  test.each([
    ['return { term: 1, votegranted: true };', 'your RequestVoteReply has no voteGranted. Is votegranted misspelt?'],
    [
      "ctx.send('S2', { type: 'RequestVote', term: 1, candidateId: 'S1' });",
      'your RequestVote has no lastLogIndex or lastLogTerm.',
    ],
    ['ctx.log.append(state, { command: m.command } as any);', 'your LogEntry has no term.'],
  ])('is named in %s', (body, message) => {
    expect(inVoteHandler(body)).toEqual([message]);
  });

  test("is looked up in the task's own protocol", () => {
    const code = "export function onPrePrepare(s, m, ctx) { ctx.sign({ type: 'prepare', view: 0, seq: 1 }); }";
    expect(messagesOf('task-17-pbft', code)).toEqual([expect.stringMatching(/^your PbftPrepare has no .*digest/)]);
  });

  test('is found in a message that can have either of two types', () => {
    const code = "function vote(type: 'prevote' | 'precommit', ctx) { ctx.sign({ type, height: 1, id: null }); }";
    expect(messagesOf('task-20-tendermint', code)).toEqual(['your object has no round.']);
  });

  test('is found in the items of a result, and in a member of an exported object', () => {
    const code = 'export const log = { entriesFrom: (state) => [1].map((term) => ({ term })) };';
    expect(errorsOf('task-09-snapshots', code)).toMatchObject([
      { message: 'your LogEntry has no command.', functions: ['log.entriesFrom'] },
    ]);
  });

  test.each([
    'const reply: any = { term: 1 }; reply.voteGranted = true; return reply;',
    'const reply = { term: 1 }; Object.assign(reply, { voteGranted: true }); return reply;',
    'const grant = (r) => { r.voteGranted = true; }; const reply = { term: 1 }; grant(reply); return reply;',
    'const base = { term: 1 }; return { ...base, voteGranted: true };',
    'const reply: H.RequestVoteReply = { term: 1, voteGranted: false, ...(m.ok ? { voteGranted: true } : {}) }; return reply;',
    'const answer = (rest: object) => ({ term: 1, ...rest }); return answer({ voteGranted: true });',
    'const check = () => (m.ok ? { term: 0 } : { term: 1, voteGranted: false }); const r = check(); if (r.term) return r;',
    "ctx.send('S2', { type: 'Mine', term: 1 });",
    'const { index = 0 } = state.waiting[0] ?? {}; const last = state.log[0] ?? { term: 0 };',
    'const later = {} as H.RequestVoteReply; void later;',
  ])('is not reported in %s', (body) => {
    expect(inVoteHandler(body)).toEqual([]);
  });
});

describe('async code', () => {
  test('an async function is reported only if the contract declares it synchronous', () => {
    const code = `export async function startElection() {}
      export const isUpToDate = async () => true;`;
    expect(errorsOf(ELECTION, code)).toMatchObject([{ line: 2, kind: 'async-function', functions: ['isUpToDate'] }]);
    expect(errorsOf('electives/whole-raft', 'export async function step() {}')).toEqual([]);
  });

  test.each([
    "state.own['answer'] = answer;",
    'ctx.reply({ term: 1, voteGranted: answer });',
    'return { term: 1, voteGranted: answer };',
  ])('a promise in %s is traced to its call', (use) => {
    const code = `export function onRequestVote(state: H.RaftState, m, ctx: H.RaftContext) {
      const answer = ctx.rpc('S2', m);
      ${use} }`;
    expect(errorsOf(ELECTION, code)).toMatchObject([
      {
        line: 2,
        kind: 'missing-await',
        message: expect.stringMatching(/^ctx\.rpc returns a promise, which line 3/) as string,
      },
    ]);
  });

  test.each([
    "let answer: unknown = ctx.rpc('S2', m); answer = await answer; ctx.reply(answer);",
    'return ctx.persist().then(() => ({ term: 1, voteGranted: true }));',
    'void ctx.runExclusive(() => ctx.persist());',
  ])('no await is missing in %s', (body) => {
    expect(inVoteHandler(body)).toEqual([]);
  });
});
