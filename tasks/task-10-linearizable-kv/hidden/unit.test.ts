// Calls specify, onRequest and toReply directly. specify must behave like one register. onRequest must append each
// update, and give no result before a majority has confirmed it. toReply must report each outcome, and return a
// definite error only if the command can never take effect (Raft §8).

import { allOf, canonicalText, raftRules, sample, table, test } from '#harness/suite';
import { casOp, failed, followerState, fromClient, leaderState } from './calls.ts';
import { ok, readOp, storedValue, unknownOutcome, writeOp } from './calls.ts';
import { appends, casOk, errorReply, indefiniteError, noEarlyResult } from './checks.ts';
import { readOk, readsStoredValue, writeOk } from './checks.ts';
import { anyOperation, anyOutcome, anyUpdates } from './fuzz.ts';
import { failedCasRow, notDroppedRows, notLeaderRows, replyRow } from './rows.ts';
import { requestRow, specRow, writeAtLeaderRow } from './rows.ts';

test('appends each write and cas with its clientId and seq', async () => {
  // A leader must append an update whatever its value, and give no result yet.
  await table({
    rule: raftRules.requests,
    rows: [
      writeAtLeaderRow,
      requestRow({
        name: 'a cas at the leader',
        state: leaderState,
        requests: [fromClient('C2', 1, casOp('x', 1, 2))],
        check: allOf(appends({ op: 'cas', key: 'x', expected: 1, value: 2, clientId: 'C2', seq: 1 }), noEarlyResult),
        because: 'A cas goes into the log. The state machine evaluates it after applying all earlier entries.',
      }),
      requestRow({
        name: 'a write of the value 0',
        state: leaderState,
        requests: [fromClient('C1', 7, writeOp('y', 0))],
        check: allOf(appends({ op: 'put', key: 'y', value: 0, clientId: 'C1', seq: 7 }), noEarlyResult),
        explains: ['wrong-commands'],
        because: 'A value can be any JSON value, including 0.',
      }),
      requestRow({
        name: 'a write of the value that the key already holds',
        state: leaderState,
        requests: [fromClient('C1', 4, writeOp('k1', storedValue))],
        check: allOf(appends({ op: 'put', key: 'k1', value: storedValue, clientId: 'C1', seq: 4 }), noEarlyResult),
        explains: ['wrong-commands'],
        because: 'Every write must be proposed, even if it seems to change nothing.',
      }),
    ],
  });
  // Random series of updates from three clients, with odd keys and repeated values.
  await sample(anyUpdates, 20);
  // A read need not go into the log, but the leader must not drop it.
  const rows = await notDroppedRows();
  if (rows.length > 0) await table({ rule: raftRules.requests, rows });
});

test('answers no request from local state alone', () =>
  table({
    rule: raftRules.freshReads,
    rows: [
      // Without this row, code that does nothing would pass the test.
      writeAtLeaderRow,
      requestRow({
        name: 'a read at a leader that has received no messages for ten seconds',
        state: leaderState,
        requests: [fromClient('C1', 1, readOp('k1'))],
        check: noEarlyResult,
        because:
          'A leader must not serve a read without checking with a majority: a newer leader may have accepted ' +
          'writes.',
      }),
    ],
  }));

test("converts a command's outcome into the client's reply", async () => {
  // Each kind of result that the state machine can give.
  await table({
    rule: raftRules.replies,
    rows: [
      replyRow({
        name: 'a write was executed',
        operation: writeOp('x', 1),
        outcome: ok(),
        replies: writeOk,
        because: 'The put was executed.',
      }),
      replyRow({
        name: 'a cas was executed',
        operation: casOp('x', 1, 2),
        outcome: ok(),
        replies: casOk,
        because: 'The key held the expected value, so the cas succeeded.',
      }),
      replyRow({
        name: 'a read found 3',
        operation: readOp('x'),
        outcome: ok(3),
        replies: readOk(3),
        because: "A successful read returns the key's value.",
      }),
      ...[0, false, ''].map((value) =>
        replyRow({
          name: `a read found ${canonicalText(value)}`,
          operation: readOp('x'),
          outcome: ok(value),
          replies: readOk(value),
          because: 'Only null means that the key is missing. Any other value is a successful read.',
        }),
      ),
      replyRow({
        name: 'a read found an object',
        operation: readOp('x'),
        outcome: ok({ a: [1, { b: null }] }),
        replies: { ...readOk({ a: [1, { b: null }] }), text: 'read_ok with that object' },
        because: 'A value can be any JSON value, including an object.',
      }),
      replyRow({
        name: 'a read found no such key',
        operation: readOp('x'),
        outcome: ok(null),
        replies: errorReply(20),
        because: 'The state machine returns null for a missing key. In that case, reply with error 20.',
      }),
      replyRow({
        name: 'a cas found a different value',
        operation: casOp('x', 1, 2),
        outcome: failed('another value'),
        replies: errorReply(22),
        because: 'The state machine executed the cas, and it failed because the key did not hold the expected value.',
      }),
      replyRow({
        name: 'a cas found no such key',
        operation: casOp('x', 1, 2),
        outcome: failed('no such key'),
        replies: { ...errorReply(20, { orCode: 22 }), text: 'error 20 or 22' },
        because: 'The state machine executed the cas, and it failed because the key does not exist.',
      }),
    ],
  });
  // Random values, and other error texts for a failed cas.
  await sample(anyOutcome, 25);
  // These requests of step 2 may be answered at once, which takes `toReply`.
  await table({
    rule: raftRules.replies,
    rows: [
      requestRow({
        name: 'a write at a follower',
        state: followerState,
        requests: [fromClient('C1', 4, writeOp('x', 1))],
        check: allOf(appends(), noEarlyResult),
        because: 'Only the leader appends. A follower redirects the client to the leader or forwards the request.',
      }),
      requestRow({
        name: 'a write at a server that knows of no leader',
        state: { ...followerState, leaderId: null },
        requests: [fromClient('C1', 4, writeOp('x', 1))],
        check: allOf(appends(), noEarlyResult),
        because: 'This server knows of no leader, so it must not append the command or return a result.',
      }),
      requestRow({
        name: 'a read at a follower',
        tags: ['follower-read'],
        state: followerState,
        requests: [fromClient('C1', 1, readOp('k1'))],
        check: noEarlyResult,
        because: 'A follower must not serve a read from its own state, which may be stale.',
      }),
      requestRow({
        name: 'a read at the leader',
        state: leaderState,
        requests: [fromClient('C1', 1, readOp('k1'))],
        check: readsStoredValue,
        because: 'The result of a read is the value of its key.',
      }),
    ],
  });
});

test('returns a definite error only when the outcome is certain', () =>
  table({
    rule: raftRules.certainty,
    rows: [
      ...[writeOp('x', 1), casOp('x', 1, 2)].map((operation) =>
        replyRow({
          name: `the leader loses leadership while a ${operation.type} is pending`,
          tags: ['leadership-lost'],
          operation,
          outcome: unknownOutcome,
          replies: indefiniteError,
          because: 'The next leader may still commit the command, so the error must be indefinite.',
        }),
      ),
      replyRow({
        name: 'the leader loses leadership while a read is pending',
        tags: ['leadership-lost'],
        operation: readOp('x'),
        outcome: unknownOutcome,
        replies: { text: 'an error other than 20', isCorrect: (reply) => reply.type === 'error' && reply.code !== 20 },
        because: 'The read never completed, so the reply must not claim a value or a missing key.',
      }),
      ...notLeaderRows('a server that does not lead', 'S2'),
      ...notLeaderRows('a server that knows of no leader', null),
      replyRow({
        name: 'the state machine rejected a cas',
        operation: casOp('x', 1, 2),
        outcome: failed('another value'),
        replies: errorReply(22),
        because: 'This cas was executed and changed nothing, so its error is definite.',
      }),
    ],
  }));

test('specifies read, write and cas on a single register', async () => {
  // A key with a falsy value is not missing, and a cas compares values deeply, whatever the order of their fields.
  await table({
    rule: raftRules.specification,
    rows: [
      specRow({ name: 'a read of a missing key', operation: readOp('x'), replies: errorReply(20) }),
      specRow({ name: 'a write creates the key', operation: writeOp('x', 1), after: 1, replies: writeOk }),
      specRow({ name: 'a cas on a missing key', operation: casOp('x', 1, 2), replies: errorReply(20, { orCode: 22 }) }),
      ...[1, 0, false, '', 'text', [1, 2], { a: 1 }].map((value) =>
        specRow({
          name: `a read of ${canonicalText(value)}`,
          before: value,
          operation: readOp('x'),
          after: value,
          replies: readOk(value),
        }),
      ),
      specRow({
        name: 'a write over another value',
        before: 1,
        operation: writeOp('x', 2),
        after: 2,
        replies: writeOk,
      }),
      specRow({ name: 'a write of the same value', before: 1, operation: writeOp('x', 1), after: 1, replies: writeOk }),
      specRow({
        name: 'a cas that finds the expected value',
        before: 1,
        operation: casOp('x', 1, 2),
        after: 2,
        replies: casOk,
      }),
      specRow({
        name: 'a cas whose old and new values are equal',
        before: 1,
        operation: casOp('x', 1, 1),
        after: 1,
        replies: casOk,
      }),
      specRow({
        name: 'a cas that expects 0 and finds 0',
        before: 0,
        operation: casOp('x', 0, 1),
        after: 1,
        replies: casOk,
      }),
      failedCasRow('a cas that finds a different value', 1, casOp('x', 2, 3)),
      failedCasRow('a cas that expects false but finds 0', 0, casOp('x', false, 1)),
      failedCasRow('a cas that expects "1" but finds 1', 1, casOp('x', '1', 2)),
      failedCasRow('a cas that expects an object but finds an array', ['a'], casOp('x', { 0: 'a' }, 1)),
      specRow({
        name: 'a cas that finds an equal object',
        before: { a: 1, b: [2, { c: 3 }] },
        operation: casOp('x', { a: 1, b: [2, { c: 3 }] }, 'new'),
        after: 'new',
        replies: casOk,
      }),
      specRow({
        name: 'a cas that finds the expected object with its fields in a different order',
        before: { a: 1, b: { c: 2, d: 3 } },
        operation: casOp('x', { b: { d: 3, c: 2 }, a: 1 }, 'new'),
        after: 'new',
        replies: casOk,
      }),
      specRow({
        name: 'a cas that finds the expected array, but an object inside has its fields in a different order',
        before: [{ a: 1, b: 2 }],
        operation: casOp('x', [{ b: 2, a: 1 }], 'new'),
        after: 'new',
        replies: casOk,
      }),
      failedCasRow('a cas that expects an empty object but finds 0', 0, casOp('x', {}, 1)),
      failedCasRow('a cas that expects 0 but finds an empty object', {}, casOp('x', 0, 1)),
      failedCasRow(
        'a cas that expects an empty object in a field but finds null',
        { a: null },
        casOp('x', { a: {} }, 1),
      ),
      failedCasRow(
        'a cas that expects null in a field but finds an empty object',
        { a: {} },
        casOp('x', { a: null }, 1),
      ),
      failedCasRow('a cas that finds the expected array elements in a different order', [1, 2], casOp('x', [2, 1], 1)),
      failedCasRow('a cas that expects an object with one more field', { a: 1 }, casOp('x', { a: 1, b: 2 }, 1)),
      failedCasRow('a cas that expects an object with one field fewer', { a: 1, b: 2 }, casOp('x', { a: 1 }, 1)),
      failedCasRow(
        'a cas that expects an object with a different field name',
        { a: 1, b: 2 },
        casOp('x', { a: 1, c: 2 }, 1),
      ),
    ],
  });
  // Random operations, in which a cas often expects a value that is similar to the stored one.
  await sample(anyOperation, 80);
});
