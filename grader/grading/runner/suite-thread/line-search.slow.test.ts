import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { counterexampleOf } from '../../results/counterexample.ts';
import { gradeCode, listedLines, root, sandbox } from '../../../testing/grade-code.ts';

const halfIsEnough = `function isMajority(count, size) {
  return 2 * count >= size;
}
export function quorumMatch({ self, voters, matchIndex, lastDurableSelf }) {
  const held = voters.map((id) => (id === self ? lastDurableSelf : (matchIndex[id] ?? 0)));
  let index = Math.max(...held);
  while (!isMajority(held.filter((last) => last >= index).length, voters.length)) index--;
  return index;
}
export function nextCommitIndex(view) {
  const index = quorumMatch(view);
  return index > view.commitIndex && view.termAt(index) === view.currentTerm ? index : view.commitIndex;
}`;

let halfIsEnoughGraded: ReturnType<typeof gradeCode> | undefined;
/** The ordinary grading, which several tests compare theirs with. */
const gradeHalfIsEnough = () => (halfIsEnoughGraded ??= gradeCode('task-03-commitment', halfIsEnough));

test('shows a wrong comparison in a helper', async () => {
  const { result, failure } = await gradeHalfIsEnough();
  expect(result.cause).toMatchObject({ function: 'quorumMatch', line: 4 });
  expect(listedLines(failure).find(({ line }) => line === 2)?.notes).toEqual([
    expect.stringMatching(/^2 \* \w+ and \w+ are both 2, so >= is true$/),
  ]);
});

test('marks no line if only the call is proven', async () => {
  const { failure } = await gradeHalfIsEnough();
  expect(failure?.place).toMatchObject({ kind: 'call', proof: 'trial', function: 'quorumMatch' });
  expect(failure?.place?.line).toBeUndefined();
});

test('notes a line that throws in the faulty call', async () => {
  const { failure } = await gradeCode('task-03-commitment', halfIsEnough.replace('>= size', '>= size.of.all'));
  expect(failure?.place).toMatchObject({ kind: 'call', proof: 'trial', function: 'quorumMatch' });
  expect(
    listedLines(failure)
      .find(({ line }) => line === 2)
      ?.notes.join(),
  ).toMatch(/throws$/);
});

test.skipIf(!sandbox)('finds the same lines and values in the sandbox', async () => {
  const local = await gradeHalfIsEnough();
  const isolated = await gradeCode('task-03-commitment', halfIsEnough, sandbox ? { host: sandbox } : {});
  expect(isolated.failure?.path).toEqual(local.failure?.path ?? expect.fail());
});

test('keeps every verdict if the code hangs only when it is instrumented', async () => {
  const hanging = `${halfIsEnough}\nif (String(isMajority).includes('$path')) /^(a+)+$/.test('a'.repeat(50) + 'b');`;
  const { result, failure } = await gradeCode('task-03-commitment', hanging, { limits: { heartbeatTimeoutMs: 2000 } });
  const expected = await gradeHalfIsEnough();
  expect(failure?.path).toBeUndefined();
  expect(result.tests.map(({ verdict, runs }) => [verdict, runs])).toEqual(
    expected.result.tests.map(({ verdict, runs }) => [verdict, runs]),
  );
});

test('shows an index that is off by one', async () => {
  const reference = readFileSync(join(root, 'solutions/task-02-log-matching/log-matching.ts'), 'utf8');
  const code = reference.replace('prevLogIndex + 1 + firstNew', 'prevLogIndex + firstNew');
  const line = code.split('\n').findIndex((text) => text.includes('const index =')) + 1;
  const { failure } = await gradeCode('task-02-log-matching', code);
  expect(listedLines(failure).map((shown) => shown.line)).toContain(line);
});

test('shows the private state that blocks a stalled run', async () => {
  const reference = readFileSync(join(root, 'solutions/task-04-state-machine/state-machine.ts'), 'utf8');
  const code = `export function applyCommitted(state, ...rest) {
  if (state.own.isParked) return;
  state.own.isParked = state.commitIndex === 0;
  return applyAll(state, ...rest);
}
${reference.replace(/export (async )?function applyCommitted/, '$1function applyAll')}`;
  const { failure } = await gradeCode('task-04-state-machine', code, {
    wanted: (name) => name === 'never applies an entry that a later leader replaces',
  });
  expect(failure?.stalledState?.at(-1)).toContain('own.isParked = true');
});

const stuckSearch = `function holders(view, index) {
  let count = 0;
  for (const voter of view.voters)
    count += Number((voter === view.self ? view.lastDurableSelf : view.matchIndex[voter]) >= index);
  return count;
}
export function quorumMatch(view) {
  let [low, high] = [0, 1024];
  while (low < high) {
    const middle = Math.floor((low + high) / 2);
    if (2 * holders(view, middle) > view.voters.length) low = middle;
    else high = middle - 1;
  }
  return low;
}
export const nextCommitIndex = (view) => quorumMatch(view);
`;

test.each([
  ['tables', /stored on a majority|more than half/],
  ['a cluster run', /a later leader replaces/],
])('stops an endless loop in %s, and names it instead of the loop that it calls', async (_, names) => {
  const request = { wanted: (name: string) => names.test(name), limits: { heartbeatTimeoutMs: 600_000 } };
  const { result, failure } = await gradeCode('task-03-commitment', stuckSearch, request);
  expect(counterexampleOf(result)?.verdict).toBe('timeout');
  expect(failure).toMatchObject({ finding: 'ENDLESS-LOOP', location: { line: 9, column: 3 } });
  expect(result.cause).toMatchObject({ function: 'quorumMatch' });
  expect(failure?.place).toMatchObject({ kind: 'line', proof: 'endless-loop', line: 9 });
  expect(
    listedLines(failure)
      .find(({ line }) => line === 9)
      ?.notes.join('; '),
  ).toMatch(/^low is \d+, high is \d+, so < is true; this loop never ends$/);
  if (!sandbox) return;
  const isolated = await gradeCode('task-03-commitment', stuckSearch, { ...request, host: sandbox });
  expect(isolated.failure).toMatchObject({ summary: failure?.summary, place: failure?.place });
});

test('stops an endless loop that prints by its counter, and shows its first prints', async () => {
  const printing = stuckSearch.replace('const middle', "console.log('searching', low, high, view); $&");
  const { result, failure } = await gradeCode('task-03-commitment', printing, {
    wanted: (name) => name.startsWith('finds the highest'),
  });
  expect(counterexampleOf(result)?.verdict).toBe('timeout');
  expect(failure?.output).toContainEqual(expect.stringContaining('searching 0 1024'));
  expect(failure?.place?.line).toBe(9);
});

test('stops a loop that appends to the log, whose iterations get ever slower', async () => {
  const reference = readFileSync(join(root, 'solutions/task-02-log-matching/log-matching.ts'), 'utf8');
  const { failure } = await gradeCode(
    'task-02-log-matching',
    reference.replace('ctx.log.append(', 'while (index > 0) $&'),
  );
  expect(failure?.finding).toBe('ENDLESS-LOOP');
  expect(
    listedLines(failure)
      .flatMap(({ notes }) => notes)
      .join(),
  ).toMatch(/log\[\d+\] becomes/);
});

test('allows a linear scan of a large input', async () => {
  const scan = readFileSync(join(root, 'solutions/task-03-commitment/accepted/followers-alone.ts'), 'utf8');
  const { result } = await gradeCode('task-03-commitment', scan, {
    wanted: (name) => name.startsWith('finds the highest'),
  });
  expect(result.tests[0]?.verdict).toBe('pass');
});

test('explains a retry storm by its ballots', async () => {
  const reference = readFileSync(join(root, 'solutions/task-11-paxos-prepare/paxos-prepare.ts'), 'utf8');
  const impatient = reference.replace('RETRY_MIN_MS + Math.floor(ctx.random() * RETRY_JITTER_MS)', '1');
  const { failure } = await gradeCode('task-11-paxos-prepare', impatient, {
    wanted: (name) => name.startsWith('chooses one value despite'),
  });
  expect(failure?.finding).toBe('MESSAGE-STORM');
  expect(failure?.got).toMatch(/^C1 and C2 started \d+ ballots in \d+ ms, and no ballot was accepted by a majority$/);
  expect(failure?.expected).toContain('Paxos Made Simple §2.4');
});

test("follows a helper's wrong argument to the line that computed it", async () => {
  const { failure } = await gradeCode(
    'task-05-election-restriction',
    `export function isUpToDate(a, b) {
  return a.lastLogTerm !== b.lastLogTerm ? a.lastLogTerm > b.lastLogTerm : a.lastLogIndex >= b.lastLogIndex;
}
export function onRequestVote(state, request, ctx) {
  const end = { lastLogTerm: state.currentTerm, lastLogIndex: ctx.log.lastIndex(state) };
  if (request.term > state.currentTerm)
    Object.assign(state, { currentTerm: request.term, role: 'follower', votedFor: null, leaderId: null });
  const isFree = request.term === state.currentTerm && [null, request.candidateId].includes(state.votedFor);
  const voteGranted = isFree && isUpToDate(request, end);
  if (voteGranted) state.votedFor = request.candidateId;
  ctx.persist();
  return { term: state.currentTerm, voteGranted };
}
export function startElection() {}
export function onVoteReply() {}`,
  );
  expect(listedLines(failure).map(({ line }) => line)).toContain(5);
  expect(failure?.place?.line).toBeUndefined();
});

test.each([
  ['an uncaught timeout', '.catch(() => null)', true],
  ['another error after a caught timeout', 'if (reply === null) return;', false],
])('says that an RPC throws only for its own error: %s', async (_, removed, isBlamed) => {
  const design = readFileSync(join(root, 'solutions/task-06-live-commitment/accepted/short-lock.ts'), 'utf8');
  const { failure } = await gradeCode('task-06-live-commitment', design.replace(removed, ''), { wanted: () => true });
  const rpc =
    listedLines(failure).find(({ text }) => text.includes('ctx.rpc')) ?? expect.fail('The RPC is not listed.');
  expect(rpc.notes.join().endsWith('throws')).toBe(isBlamed);
});

test("blames no correct call whose replacement only hides it from the submission's sessions", async () => {
  const reference = readFileSync(join(root, 'solutions/task-14-multi-paxos/multi-paxos.ts'), 'utf8');
  const code = reference
    .replace(/const key = `client .*/, "const key = clientId ?? '';")
    .replace('seq <= session.seq', 'seq === session.seq');
  const { failure } = await gradeCode('task-14-multi-paxos', code);
  expect(failure?.during).toMatch(/older request/);
  expect(failure?.place).toMatchObject({ function: 'learn' });
  expect(failure?.place?.number).not.toBe(2);
});
