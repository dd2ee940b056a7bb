import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { failedTestsOf } from '../results/counterexample.ts';
import { gradeCode, root, sandbox } from '../../testing/grade-code.ts';
import { referenceIn } from '../workbook/solutions.ts';

const ELECTION = 'task-05-election-restriction';

type Edit = readonly [right: string, wrong: string];

function draftOf(task: string, ...edits: readonly Edit[]) {
  let code = readFileSync(referenceIn(root, task) ?? '', 'utf8');
  for (const [right, wrong] of edits) {
    expect(code).toContain(right);
    code = code.replace(right, wrong);
  }
  return { code, lineOf: (text: string) => code.slice(0, code.indexOf(text)).split('\n').length };
}

const wrongTerm: Edit = ['adoptTerm(state, reply.term)', 'adoptTerm(state, request.term)'];
const strictLength: Edit = ['candidate.lastLogIndex >= voter', 'candidate.lastLogIndex > voter'];

function shownLines({ failure }: Awaited<ReturnType<typeof gradeCode>>) {
  return failure?.path?.excerpt.flatMap(({ lines }) => lines.map(({ line }) => line));
}

test('shows the comparison with a wrong operator, also in the sandbox', async () => {
  const { code, lineOf } = draftOf(ELECTION, strictLength);
  const graded = await gradeCode(ELECTION, code);
  expect(shownLines(graded)).toContain(lineOf(strictLength[1]));
  if (sandbox) expect((await gradeCode(ELECTION, code, { host: sandbox })).failure?.path).toEqual(graded.failure?.path);
});

test('shows the line with a wrong variable', async () => {
  const { code, lineOf } = draftOf(ELECTION, wrongTerm);
  expect(shownLines(await gradeCode(ELECTION, code))).toContain(lineOf(wrongTerm[1]));
});

test('explains the bug of the earliest step', async () => {
  const ignoresTerms: Edit = ['candidate.lastLogTerm > voter.lastLogTerm', 'true'];
  const { code } = draftOf(ELECTION, wrongTerm, strictLength, ignoresTerms);
  const { result, failure } = await gradeCode(ELECTION, code);
  expect(result.cause?.function).toBe('isUpToDate');
  expect(failure?.place?.line).toBeUndefined();
});

test('names an assignment that is missing, and marks no line', async () => {
  const { code } = draftOf(ELECTION, ["state.role = 'follower';", '']);
  const { result, failure } = await gradeCode(ELECTION, code);
  expect(result.cause?.function).toBe('onRequestVote');
  expect(result.cause?.missing).toMatch(/role.* follower$/);
  expect(failure?.place?.line).toBeUndefined();
});

test('names a timer that is not reset, and marks no line', async () => {
  const { code } = draftOf(ELECTION, ['    resetElectionTimer(ctx);\n', '']);
  const { result, failure } = await gradeCode(ELECTION, code, {
    wanted: (name) => name.startsWith('resets the election timer when it grants'),
  });
  expect(result.cause).toMatchObject({
    function: 'onRequestVote',
    missing: expect.stringContaining('election timer') as string,
  });
  expect(failure?.place?.line).toBeUndefined();
});

test('shows a change that comes after its write', async () => {
  const { code, lineOf } = draftOf(
    ELECTION,
    ['state.votedFor = message.candidateId;', 'void ctx.persist();\n    state.votedFor = message.candidateId;'],
    [' || state.votedFor !== before.vote', ' && !voteGranted'],
  );
  const graded = await gradeCode(ELECTION, code, {
    wanted: (name) => /^(keeps its vote|becomes a candidate|votes only)/.test(name),
  });
  expect(shownLines(graded)).toContain(lineOf('state.votedFor = message.candidateId'));
});

test('shrinks only the first failing run if a table row is the counterexample', async () => {
  const { code } = draftOf(ELECTION, ['state.votedFor = message.candidateId;', '']);
  const shrunkRuns = async (options: object) => {
    const { result } = await gradeCode(ELECTION, code, {
      options: { seeds: null, firstSeed: 1, ...options },
      wanted: (name) => /^(votes only|never elects|keeps its vote|recovers)/.test(name),
    });
    return failedTestsOf(result).filter(({ failure }) => failure.shrunkFrom !== undefined).length;
  };
  expect(await shrunkRuns({})).toBe(1);
  expect(await shrunkRuns({ shrinksAll: true })).toBeGreaterThan(1);
});

test('shows the await that stalls a long run', async () => {
  const task = 'task-06-live-commitment';
  const oneAtATime = `const exchange = async (peer) => {
    const request = nextMessageFor(state, peer, ctx, parts);
    const reply = await ctx.rpc(peer, request).catch(() => undefined);
    if (reply) await onReplicated(state, { from: peer, request, reply }, ctx, parts);
  };
  for (const peer of ctx.peers) await exchange(peer);`;
  const { code, lineOf } = draftOf(
    task,
    ['export function replicate', 'export async function replicate'],
    ['for (const peer of ctx.peers) sendNext(state, peer, ctx, parts);', oneAtATime],
  );
  const graded = await gradeCode(task, code, {
    wanted: () => true,
    options: { seeds: 1, firstSeed: 1, explainsOneStep: true },
  });
  expect(shownLines(graded)).toContain(lineOf('await exchange'));
});

test('shows the wrong line of a statement that has several', async () => {
  const task = 'task-03-commitment';
  const code = `export function quorumMatch({ self, voters, matchIndex, lastDurableSelf }) {
  return voters
    .map((id) => (id === self ? lastDurableSelf : (matchIndex[id] ?? 0)))
    .sort((a, b) => b - a)
    .at(Math.floor((voters.length - 1) / 2));
}
export const nextCommitIndex = (view) => quorumMatch(view);`;
  expect(shownLines(await gradeCode(task, code))?.at(-1)).toBe(5);
});
