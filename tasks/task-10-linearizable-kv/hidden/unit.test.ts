import { allOf, raftRules, results, sample, table, tagged, test, type Row } from '#harness/suite';
import type { KvOperation } from '#tasks/task-10-linearizable-kv';
import { anyOperation, anyOutcome, anyUpdates } from './fuzz.ts';
import {
  appends,
  asReply,
  cas,
  failed,
  failedCasRow,
  followerState,
  fromClient,
  indefiniteRow,
  isErrorCode,
  isReadOf,
  isType,
  leaderState,
  noEarlyResult,
  notDroppedRow,
  notLeaderRow,
  ok,
  read,
  readsStoredValue,
  replyRow,
  requestRow,
  specRow,
  storedValue,
  stringify,
  successRow,
  unknownOutcome,
  write,
  writeAtLeaderRow,
} from './rows.ts';

/**
 * Returns no row if step 3's `toReply` may be at fault, because it throws or returns no reply. Only a leader is asked:
 * a follower that stays silent is slow but correct, because the client times out and tries another server.
 */
async function notDroppedRows(): Promise<readonly Row[]> {
  const attempt = ({ state = {}, servers, calls }: Pick<Row, 'state' | 'servers' | 'calls'>) =>
    results({ rule: raftRules.requests, state, calls, ...(servers && { servers }) }).catch(() => undefined);
  const request = fromClient('C1', 1, read('k1'));
  const row = notDroppedRow(
    'a read at the leader must get a reply',
    leaderState,
    request,
    'The client gets a reply only if onRequest returns one, or passes the request to ctx.propose.',
  );
  const converted = await attempt({
    state: { own: { request } },
    calls: [{ call: 'toReply', on: 'own.request', with: ok(storedValue) }],
  });
  return (converted ? asReply(converted[0]?.result) : await attempt(row)) ? [row] : [];
}

test('appends each write and cas with its clientId and seq', async () => {
  await table({
    rule: raftRules.requests,
    rows: [
      writeAtLeaderRow,
      requestRow({
        name: 'a cas at the leader',
        state: leaderState,
        requests: [fromClient('C2', 1, cas('x', 1, 2))],
        check: allOf(appends({ op: 'cas', key: 'x', expected: 1, value: 2, clientId: 'C2', seq: 1 }), noEarlyResult),
        because: 'A cas goes into the log. The state machine evaluates it after applying all earlier entries.',
      }),
      requestRow({
        name: 'a write of the value 0',
        state: leaderState,
        requests: [fromClient('C1', 7, write('y', 0))],
        check: allOf(appends({ op: 'put', key: 'y', value: 0, clientId: 'C1', seq: 7 }), noEarlyResult),
        because: 'A value can be any JSON value, including 0.',
        explains: ['wrong-commands'],
      }),
      requestRow({
        name: 'a write of the value that the key already holds',
        state: leaderState,
        requests: [fromClient('C1', 4, write('k1', storedValue))],
        check: allOf(appends({ op: 'put', key: 'k1', value: storedValue, clientId: 'C1', seq: 4 }), noEarlyResult),
        because: 'Every write must be proposed, even if it seems to change nothing.',
        explains: ['wrong-commands'],
      }),
    ],
  });
  await sample(anyUpdates, 20);
  const rows = await notDroppedRows();
  if (rows.length > 0) await table({ rule: raftRules.requests, rows });
});

test('answers no request from local state alone', () =>
  table({
    rule: raftRules.freshReads,
    rows: [
      writeAtLeaderRow,
      requestRow({
        name: 'a read at a leader that has received no messages for ten seconds',
        state: leaderState,
        requests: [fromClient('C1', 1, read('k1'))],
        check: noEarlyResult,
        because:
          'A leader must not serve a read without checking with a majority: a newer leader may have accepted ' +
          'writes.',
      }),
    ],
  }));

test("converts a command's outcome into the client's reply", async () => {
  await table({
    rule: raftRules.replies,
    rows: [
      replyRow('a write was executed', write('x', 1), ok(), isType('write_ok'), 'write_ok', 'The put was executed.'),
      replyRow(
        'a cas was executed',
        cas('x', 1, 2),
        ok(),
        isType('cas_ok'),
        'cas_ok',
        'The key held the expected value, so the cas succeeded.',
      ),
      replyRow(
        'a read found 3',
        read('x'),
        ok(3),
        isReadOf(3),
        'read_ok with 3',
        "A successful read returns the key's value.",
      ),
      ...[0, false, ''].map((value) =>
        replyRow(
          `a read found ${stringify(value)}`,
          read('x'),
          ok(value),
          isReadOf(value),
          `read_ok with ${stringify(value)}`,
          'Only null means that the key is missing. Any other value is a successful read.',
        ),
      ),
      replyRow(
        'a read found an object',
        read('x'),
        ok({ a: [1, { b: null }] }),
        isReadOf({ a: [1, { b: null }] }),
        'read_ok with that object',
        'A value can be any JSON value, including an object.',
      ),
      replyRow(
        'a read found no such key',
        read('x'),
        ok(null),
        isErrorCode(20),
        'error 20',
        'The state machine returns null for a missing key. In that case, reply with error 20.',
      ),
      replyRow(
        'a cas found a different value',
        cas('x', 1, 2),
        failed('another value'),
        isErrorCode(20, 22),
        'error 22',
        'The state machine executed the cas, and it failed because the key did not hold the expected value.',
      ),
      replyRow(
        'a cas found no such key',
        cas('x', 1, 2),
        failed('no such key'),
        isErrorCode(20, 22),
        'error 20 or 22',
        'The state machine executed the cas, and it failed because the key does not exist.',
      ),
    ],
  });
  await sample(anyOutcome, 25);
  // These requests of step 2 may be answered at once, which takes `toReply`.
  await table({
    rule: raftRules.replies,
    rows: [
      requestRow({
        name: 'a write at a follower',
        state: followerState,
        requests: [fromClient('C1', 4, write('x', 1))],
        check: allOf(appends(), noEarlyResult),
        because: 'Only the leader appends. A follower redirects the client to the leader or forwards the request.',
      }),
      requestRow({
        name: 'a write at a server that knows of no leader',
        state: { ...followerState, leaderId: null },
        requests: [fromClient('C1', 4, write('x', 1))],
        check: allOf(appends(), noEarlyResult),
        because: 'This server knows of no leader, so it must not append the command or return a result.',
      }),
      tagged(
        'follower-read',
        requestRow({
          name: 'a read at a follower',
          state: followerState,
          requests: [fromClient('C1', 1, read('k1'))],
          check: noEarlyResult,
          because: 'A follower must not serve a read from its own state, which may be stale.',
        }),
      ),
      requestRow({
        name: 'a read at the leader',
        state: leaderState,
        requests: [fromClient('C1', 1, read('k1'))],
        check: readsStoredValue,
        because: 'The result of a read is the value of its key.',
      }),
    ],
  });
});

const operations: readonly (readonly [name: string, operation: KvOperation])[] = [
  ['a read', read('x')],
  ['a write', write('x', 1)],
  ['a cas', cas('x', 1, 2)],
];

test('returns a definite error only when the outcome is certain', () =>
  table({
    rule: raftRules.certainty,
    rows: [
      ...operations
        .slice(1)
        .map(([name, operation]) =>
          tagged('leadership-lost', indefiniteRow(`the leader loses leadership while ${name} is pending`, operation)),
        ),
      tagged(
        'leadership-lost',
        replyRow(
          'the leader loses leadership while a read is pending',
          read('x'),
          unknownOutcome,
          (actual) => actual.type === 'error' && actual.code !== 20,
          'an error other than 20',
          'The read never completed, so the reply must not claim a value or a missing key.',
        ),
      ),
      ...operations.map(([name, operation]) => notLeaderRow(`${name} at a server that does not lead`, operation, 'S2')),
      ...operations.map(([name, operation]) =>
        notLeaderRow(`${name} at a server that knows of no leader`, operation, null),
      ),
      replyRow(
        'the state machine rejected a cas',
        cas('x', 1, 2),
        failed('another value'),
        isErrorCode(20, 22),
        'error 22',
        'This cas was executed and changed nothing, so its error is definite.',
      ),
    ],
  }));

test('specifies read, write and cas on a single register', async () => {
  await table({
    rule: raftRules.specification,
    rows: [
      specRow({
        name: 'a read of a missing key',
        operation: read('x'),
        isCorrect: isErrorCode(20),
        expected: 'error 20',
      }),
      specRow({
        name: 'a write creates the key',
        operation: write('x', 1),
        after: 1,
        isCorrect: isType('write_ok'),
        expected: 'write_ok',
      }),
      specRow({
        name: 'a cas on a missing key',
        operation: cas('x', 1, 2),
        isCorrect: isErrorCode(20, 22),
        expected: 'error 20',
      }),
      ...[1, 0, false, '', 'text', [1, 2], { a: 1 }].map((value) =>
        successRow(`a read of ${stringify(value)}`, value, read('x'), value, `read_ok with ${stringify(value)}`),
      ),
      successRow('a write over another value', 1, write('x', 2), 2, 'write_ok'),
      successRow('a write of the same value', 1, write('x', 1), 1, 'write_ok'),
      successRow('a cas that finds the expected value', 1, cas('x', 1, 2), 2, 'cas_ok'),
      successRow('a cas whose old and new values are equal', 1, cas('x', 1, 1), 1, 'cas_ok'),
      successRow('a cas that expects 0 and finds 0', 0, cas('x', 0, 1), 1, 'cas_ok'),
      failedCasRow('a cas that finds a different value', 1, cas('x', 2, 3)),
      failedCasRow('a cas that expects false but finds 0', 0, cas('x', false, 1)),
      failedCasRow('a cas that expects "1" but finds 1', 1, cas('x', '1', 2)),
      failedCasRow('a cas that expects an object but finds an array', ['a'], cas('x', { 0: 'a' }, 1)),
      successRow(
        'a cas that finds an equal object',
        { a: 1, b: [2, { c: 3 }] },
        cas('x', { a: 1, b: [2, { c: 3 }] }, 'new'),
        'new',
        'cas_ok',
      ),
      successRow(
        'a cas that finds the expected object with its fields in a different order',
        { a: 1, b: { c: 2, d: 3 } },
        cas('x', { b: { d: 3, c: 2 }, a: 1 }, 'new'),
        'new',
        'cas_ok',
      ),
      successRow(
        'a cas that finds the expected array, but an object inside has its fields in a different order',
        [{ a: 1, b: 2 }],
        cas('x', [{ b: 2, a: 1 }], 'new'),
        'new',
        'cas_ok',
      ),
      failedCasRow('a cas that expects an empty object but finds 0', 0, cas('x', {}, 1)),
      failedCasRow('a cas that expects 0 but finds an empty object', {}, cas('x', 0, 1)),
      failedCasRow('a cas that expects an empty object in a field but finds null', { a: null }, cas('x', { a: {} }, 1)),
      failedCasRow('a cas that expects null in a field but finds an empty object', { a: {} }, cas('x', { a: null }, 1)),
      failedCasRow('a cas that finds the expected array elements in a different order', [1, 2], cas('x', [2, 1], 1)),
      failedCasRow('a cas that expects an object with one more field', { a: 1 }, cas('x', { a: 1, b: 2 }, 1)),
      failedCasRow('a cas that expects an object with one field fewer', { a: 1, b: 2 }, cas('x', { a: 1 }, 1)),
      failedCasRow(
        'a cas that expects an object with a different field name',
        { a: 1, b: 2 },
        cas('x', { a: 1, c: 2 }, 1),
      ),
    ],
  });
  await sample(anyOperation, 80);
});
