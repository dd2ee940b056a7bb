// Calls applyCommand, digest and applyCommitted directly. Results and digests may depend only on the commands so far,
// and the store must share no objects with the log or with callers. Exactly the committed entries must be applied, once
// each and in log order (Raft §5.3).

import { canonicalText, raftRules, table, test } from '#harness/suite';
import type { Command } from '#tasks/task-04-state-machine';
import { anyFailure, cas, fieldsIn, found, get, inAnyOrder, noop } from './calls.ts';
import { okNull, remove, round, set, threePuts, unknownCommand } from './calls.ts';
import type { DigestStep } from './calls.ts';
import { aboutDistinctDigests, aboutEqualDigests, casRow, collisionRows, commandsRow } from './rows.ts';
import { confusablePairs, digestRow, failingCommands, growingLogRow, logRow, mutatedResultRow } from './rows.ts';
import { noReplyRow, outOfOrderRow, overlappingCallsRow, repeatedRoundsRow, roundTripRow, throwsRow } from './rows.ts';

test('returns the correct result for put, get, delete, cas and noop', () =>
  table({
    rule: raftRules.operations,
    rows: [
      commandsRow({
        name: 'put, get, put again, delete',
        steps: [
          [get('k'), okNull],
          [set('k', 1), okNull],
          [get('k'), found(1)],
          [set('k', 2), okNull],
          [get('k'), found(2)],
          [remove('k'), okNull],
          [get('k'), okNull],
          [remove('k'), okNull],
        ],
        because:
          'A get returns the value of the latest put, or null if the key is missing. A put or delete returns null.',
      }),
      commandsRow({
        name: 'deleting one key while another key exists',
        steps: [
          [set('a', 1), okNull],
          [set('b', 2), okNull],
          [remove('a'), okNull],
          [get('b'), found(2)],
          [remove('a'), okNull],
          [get('b'), found(2)],
        ],
        because: 'Deleting key a must not affect key b, even if a is already missing.',
      }),
      commandsRow({
        name: 'a cas whose expected value matches',
        steps: [
          [set('k', 'old'), okNull],
          [cas('k', 'old', 'new'), okNull],
          [get('k'), found('new')],
        ],
        because: 'A cas that expects the value of the latest put must succeed and replace that value.',
      }),
      commandsRow({
        name: 'a put and a cas replace one object with another',
        steps: [
          [set('k', { a: 1 }), okNull],
          [set('k', { b: 2 }), okNull],
          [get('k'), found({ b: 2 })],
          [cas('k', { b: 2 }, { c: 3 }), okNull],
          [get('k'), found({ c: 3 })],
        ],
        because:
          'A put, or a cas that expects an equal value, replaces the whole value without modifying the old object.',
      }),
      commandsRow({
        name: 'a no-op',
        steps: [
          [set('k', 1), okNull],
          [noop, okNull],
          [get('k'), found(1)],
        ],
        because: 'A command that changes nothing is still applied like any other entry.',
      }),
      // Keys that a plain object inherits or reorders, and other unusual ones.
      ...['__proto__', 'constructor', 'toString', 'hasOwnProperty', 'length', 'size', '', '0', '10', ' ', 'é'].map(
        (key) => roundTripRow(key, 'v'),
      ),
      // Falsy, empty and nested values must come back as they were stored.
      ...[0, '', false, null, [], {}, [null, [0]], { a: { b: [1, { c: '' }] } }, { constructor: 1 }].map((value) =>
        roundTripRow('k', value),
      ),
    ],
  }));

test('compares cas values by content, ignoring the order of object fields', () =>
  table({
    rule: raftRules.operations,
    rows: [
      // This row comes first, so that a store that all machines share fails it only in the reverse pass.
      casRow(undefined, null, false, 'A cas on a missing key fails, even if it expects null.'),
      casRow('1', 1, false, 'A string never equals a number.'),
      casRow(0, false, false, '0 and false are different values.'),
      casRow('', 0, false, 'The empty string and 0 are different values.'),
      casRow(null, false, false, 'null and false are different values.'),
      casRow(null, null, true, 'A key that holds null exists, and null is compared like any other value.'),
      casRow([1, 2], [1, 2], true, 'Two arrays with equal items are equal.'),
      casRow([1, 2], [2, 1], false, "The order of an array's items matters."),
      casRow([], {}, false, 'An array never equals an object.'),
      casRow('', [], false, 'A string never equals an array.'),
      casRow({}, 0, false, 'An object is not a number.'),
      casRow(null, {}, false, 'null is not an object.'),
      casRow({}, null, false, 'An object is not null.'),
      casRow(['a,b'], ['a', 'b'], false, 'Arrays of different lengths are not equal.'),
      casRow({ a: 1, b: [2] }, { a: 1, b: [2] }, true, 'Two objects with equal fields are equal.'),
      casRow(
        { a: 1, b: { c: 2, d: 3, e: 4 } },
        { b: { d: 3, e: 4, c: 2 }, a: 1 },
        true,
        "The order in which an object's fields were written doesn't matter.",
      ),
      casRow(
        [{ a: 1, b: 2 }],
        [{ b: 2, a: 1 }],
        true,
        "The order of an object's fields doesn't matter, even inside an array.",
      ),
      casRow({ a: 1 }, { a: 1, b: null }, false, 'A field that holds null differs from a missing field.'),
      casRow(
        { a: 1, b: 2 },
        { 'a:1,b': 2 },
        false,
        'Objects with different fields are not equal, whatever characters the field names contain.',
      ),
      casRow({ a: { b: 1 } }, { a: { b: 2 } }, false, 'The values differ in a nested field, so they are not equal.'),
      casRow({ a: 1, b: 2 }, { a: 1, b: 3 }, false, 'One of the two fields differs, so the objects are not equal.'),
      casRow([1, 2], [1, 3], false, 'One of the two items differs, so the arrays are not equal.'),
      casRow([1, 2], [12], false, 'Arrays of different lengths are not equal.'),
      casRow([1], [1, 2], false, 'Arrays of different lengths are not equal.'),
      casRow([1, 2], [1], false, 'Arrays of different lengths are not equal.'),
      casRow({ a: 1, b: 2 }, { a: 1 }, false, 'Objects with different fields are not equal.'),
      casRow(0, 0, true, 'A key that holds 0 exists, and 0 is compared like any other value.'),
      casRow('new', 'old', false, 'A cas that expects another value fails, even if it would change nothing.'),
      {
        ...casRow('a'.padStart(300, 'x'), 'b'.padStart(300, 'x'), false, 'Every character of a string matters.'),
        name: 'cas expects a long string that differs from the stored one only at its end',
      },
    ],
  }));

test('returns an error result for a failed command and continues', () =>
  table({
    rule: raftRules.operations,
    rows: [
      // A failing cas or an unknown operation must keep the value of the put before it, and not block the next put.
      ...failingCommands.map(commandsRow),
      commandsRow({
        name: 'an unknown operation named toString',
        steps: [[{ ...unknownCommand, op: 'toString' } as unknown as Command, anyFailure]],
        because:
          'Every JavaScript object inherits a property with this name, but it is not an operation. A switch on op avoids the problem.',
      }),
      commandsRow({
        name: 'failing commands, passed directly to applyCommand',
        steps: [
          [set('k', 1), okNull],
          [cas('k', 2, 3), anyFailure],
          [unknownCommand, anyFailure],
          [cas('x', 1, 2), anyFailure],
          [get('k'), found(1)],
        ],
        because: 'applyCommand returns a failure result for a failed command, and then accepts the next entry.',
      }),
    ],
  }));

test('throws when an entry is applied out of order', () =>
  table({
    rule: raftRules.applyingInOrder,
    rows: [
      throwsRow('entry 2 is applied first', [], 2),
      throwsRow('entry 0 is applied first', [], 0),
      throwsRow('entry 1 is applied twice', [set('k', 1)], 1),
      throwsRow('entry 3 is applied right after entry 1', [set('k', 1)], 3),
      throwsRow('entry 2 fails, and then is applied again', [set('k', 1), cas('k', 2, 3)], 2),
      outOfOrderRow({
        name: 'the state after an out-of-order put',
        index: 4,
        command: set('k', 9),
        because: 'An out-of-order entry must not change the state machine. Entry 3 is still next.',
      }),
      outOfOrderRow({
        name: 'the state after a put with a repeated index',
        index: 2,
        command: set('l', 9),
        because: 'An out-of-order entry must not change the state machine. Entry 3 is still next.',
      }),
    ],
  }));

test('applies only committed entries, in log order', () =>
  table({
    rule: raftRules.applying,
    rows: [
      logRow({
        name: 'three entries, all committed',
        tags: ['puts-only'],
        steps: threePuts,
        because: 'commitIndex is 3, so entries 1 to 3 are applied, in this order.',
      }),
      logRow({
        name: 'three entries, one committed',
        tags: ['puts-only'],
        steps: threePuts.slice(0, 1),
        uncommitted: [set('b', 2), set('a', 3)],
        because: "Entries 2 and 3 are not committed, so don't apply them: another leader may still replace them.",
      }),
      logRow({
        name: 'three entries, none committed',
        tags: ['puts-only'],
        steps: [],
        uncommitted: [set('a', 1), set('b', 2), set('a', 3)],
        because: 'commitIndex is 0, so nothing may be applied.',
      }),
      logRow({
        name: "the leader's log has uncommitted entries",
        steps: threePuts.slice(0, 2),
        uncommitted: [set('a', 3), noop],
        extraState: { role: 'leader', nextIndex: { S2: 5 }, matchIndex: { S2: 2 } },
        because: 'A leader also applies entries only after they are committed.',
      }),
      logRow({
        name: 'three entries are committed one at a time',
        tags: ['puts-only'],
        steps: threePuts,
        commits: [1, 2, 3],
        because: 'Each call must apply the entries after lastApplied, up to commitIndex.',
      }),
      logRow({
        name: 'commitIndex has not moved between two calls',
        tags: ['puts-only'],
        steps: threePuts.slice(0, 2),
        commits: [2, 2],
        uncommitted: [set('a', 3)],
        because: 'Each entry is applied only once.',
      }),
      logRow({
        name: 'later commands depend on the results of earlier commands',
        steps: [
          [set('k', 1), okNull],
          [cas('k', 1, 2), okNull],
          [cas('k', 1, 3), anyFailure],
          [noop, okNull],
          [get('k'), found(2)],
        ],
        commits: [2, 5],
        because: 'Commands run in log order, so the first cas succeeds and the second cas fails.',
      }),
      logRow({
        name: 'the last committed command fails, and more entries are committed later',
        tags: ['failing-command'],
        steps: [
          [set('k', 1), okNull],
          [cas('k', 2, 3), anyFailure],
          [unknownCommand, anyFailure],
          [get('k'), found(1)],
        ],
        commits: [2, 3, 4],
        because: 'A failed command still counts as applied: lastApplied advances, and the command is not retried.',
      }),
      logRow({
        name: 'a candidate has committed entries left to apply',
        steps: threePuts.slice(0, 2),
        uncommitted: [set('a', 3)],
        extraState: { role: 'candidate' },
        because: 'A server applies exactly the committed entries, in every role.',
      }),
    ],
  }));

test('computes the digest from the contents, ignoring key order', async () =>
  table({
    rule: raftRules.determinism,
    rows: [
      // Besides a and b, pairs of keys that a plain object or a careless sort treats specially.
      ...[
        ['a', 'b'],
        ['10', '9'],
        ['é', 'e\u0301'],
        ['a', 'B'],
        ['1', '01'],
        ['x', '__proto__'],
      ].map(([one = '', other = '']) =>
        digestRow({
          name: `the keys ${canonicalText(one)} and ${canonicalText(other)}, put in either order`,
          tags: ['insertion-order'],
          steps: [
            set(one, 1),
            set(other, 2),
            '=',
            remove(one),
            '≠',
            set(one, 1),
            '=',
            remove(other),
            '≠',
            set(other, 2),
            '=',
          ],
          explains: aboutEqualDigests,
          because: 'The same keys and values must give the same digest, regardless of insertion order.',
        }),
      ),
      digestRow({
        name: 'a put followed by a delete',
        tags: ['undone-change'],
        steps: ['=', set('k', 1), '≠', remove('k'), '='],
        because:
          'The put must change the digest. The delete must empty the state machine again, and so restore the first digest.',
      }),
      digestRow({
        name: 'a value is changed and then restored',
        tags: ['undone-change'],
        steps: [set('k', 1), '=', set('k', 2), '≠', set('k', 1), '=', noop, '=', get('k'), '=', cas('k', 5, 6), '='],
        explains: aboutEqualDigests,
        because: 'The digest depends only on the current contents, not on earlier writes, reads or failed commands.',
      }),
      digestRow({
        name: 'three keys, put in any order',
        steps: inAnyOrder([set('a', 1), set('b', 2), set('c', 3)]),
        because: 'The same keys and values must give the same digest, regardless of insertion order.',
      }),
      digestRow({
        name: 'the fields of a value in any order',
        steps: [
          [1, 2, 3],
          [1, 3, 2],
          [2, 1, 3],
          [2, 3, 1],
          [3, 1, 2],
          [3, 2, 1],
        ].flatMap((order): DigestStep[] => [
          set('k', { in: fieldsIn(order), a: 0 }),
          '=',
          set('k', { a: 0, in: fieldsIn(order) }),
          '=',
        ]),
        because: "The order of an object's fields must not affect the digest.",
      }),
      digestRow({
        name: 'an object whose field names and values contain commas, with its fields in either order',
        tags: ['insertion-order'],
        steps: [set('k', { a: 'b,1', 'a,b': 1 }), '=', set('k', { 'a,b': 1, a: 'b,1' }), '='],
        because: "The order of an object's fields must not affect the digest.",
      }),
      digestRow({
        name: 'an object inside an array, with its fields in either order',
        tags: ['insertion-order'],
        steps: [set('k', [{ a: 1, b: 2 }]), '=', set('k', [{ b: 2, a: 1 }]), '='],
        because: "The order of an object's fields must not affect the digest.",
      }),
      digestRow({
        name: 'a key that holds null, compared with a missing key',
        steps: [set('k', null), '=', remove('k'), '≠'],
        because: 'A key that holds null differs from a missing key, so the digests must differ.',
      }),
      digestRow({
        name: 'an extra key with the same value',
        steps: [set('a', 1), '=', set('b', 1), '≠', remove('a'), '≠'],
        because: 'The digest must depend on the keys as well as the values.',
      }),
      digestRow({
        name: 'keys and values that look the same when joined with commas',
        steps: [
          set('a', 'b'),
          set('c', 'd'),
          '=',
          remove('c'),
          set('a', 'b,c,d'),
          '≠',
          remove('a'),
          set('a,b,c', 'd'),
          '≠',
        ],
        because:
          'Different contents need different digests, even if their keys and values look the same when concatenated.',
      }),
      // Keys and values that are cut out of the solution's own digest, and so contain its separators.
      ...(await collisionRows('keys', (fields) => Object.entries(fields).map(([key, value]) => set(key, value)))),
      ...(await collisionRows('fields', (fields) => [set('k', fields)])),
      // Distinct values that a naive serialisation confuses, such as 1 and '1'.
      ...confusablePairs.map(([one, other]) =>
        digestRow({
          name: `the same key holds ${canonicalText(one)}, and then ${canonicalText(other)}`,
          steps: [set('k', one), '=', set('k', other), '≠', set('k', one), '='],
          explains: aboutDistinctDigests,
          because:
            "The contents differ, so the digests must differ too. Otherwise the digest can't detect replicas that have diverged.",
        }),
      ),
    ],
  }));

test('shares no mutable objects between the store, the log and callers', () => {
  const nested = { list: [1, { deep: 'x' }], name: 'n' };
  return table({
    rule: raftRules.apart,
    rows: [
      mutatedResultRow({
        name: 'the caller mutates a value that was stored by a put',
        tags: ['caller-mutates-result'],
        commands: [set('k', nested)],
        reads: nested,
      }),
      mutatedResultRow({
        name: 'the caller mutates a value that was stored by a cas',
        tags: ['caller-mutates-result'],
        commands: [set('k', 1), cas('k', 1, nested)],
        reads: nested,
      }),
      logRow({
        name: 'a put replaces one object with another',
        steps: [
          [set('k', { a: 1, b: 2 }), okNull],
          [set('k', { a: 3 }), okNull],
          [get('k'), found({ a: 3 })],
        ],
        because:
          'Replacing a value must not modify entry 1 in the log, or leave part of the old value in the state machine.',
      }),
      logRow({
        name: 'a cas replaces one object with another',
        steps: [
          [set('k', { a: 1, b: 2 }), okNull],
          [cas('k', { b: 2, a: 1 }, { a: 3 }), okNull],
          [get('k'), found({ a: 3 })],
        ],
        because:
          'Replacing a value must not modify entry 1 in the log, or leave part of the old value in the state machine.',
      }),
      logRow({
        name: 'two keys hold equal arrays',
        steps: [
          [set('k', [1]), okNull],
          [set('l', [1]), okNull],
          [cas('k', [1], [1, 2]), okNull],
          [remove('k'), okNull],
          [get('l'), found([1])],
        ],
        because: 'Changing one key must not affect another key or any log entry.',
      }),
    ],
  });
});

test('applies and reports each entry once, and sends no replies', async () => {
  // Each entry must be reported through ctx.apply once, in order, and with its own result.
  await table({
    rule: raftRules.applyingInOrder,
    rows: [
      logRow({
        name: 'a log of three entries',
        tags: ['puts-only'],
        steps: threePuts,
        because: 'Entries 1 to 3 must be applied and reported, in this order.',
      }),
      growingLogRow({
        name: 'the log grows between some of the calls',
        tags: ['puts-only'],
        steps: threePuts,
        commits: [0, 1, 1, 3],
        because: 'Each call must continue after lastApplied, so that each entry is applied once.',
      }),
      logRow({
        name: 'each command depends on the one before it',
        steps: round,
        because: 'Each command must run once on state.machine, and be reported with its own result.',
      }),
      logRow({
        name: 'a log with a no-op',
        steps: [[noop, okNull], ...threePuts],
        because: 'A command that changes nothing is applied and reported like any other.',
      }),
      // A command that fails is reported like any other.
      ...failingCommands.map((example) => logRow({ ...example, tags: ['failing-command'] })),
      logRow({
        name: 'the last command of the log fails',
        steps: [
          [set('k', 1), okNull],
          [cas('k', 2, 3), anyFailure],
        ],
        because: 'A failed command counts as applied, so lastApplied must reach it.',
      }),
      // The same commands, repeated once a second, must have the same results.
      repeatedRoundsRow(6),
      growingLogRow({
        name: 'a command depends on a put from an earlier call',
        steps: round,
        commits: [2, 4],
        because: 'Every call must run its commands on state.machine, which holds the data from the earlier calls.',
      }),
    ],
  });
  // The replies to clients come from other code, whatever the server's role.
  await table({
    rule: raftRules.answering,
    rows: [
      noReplyRow({
        name: 'a follower applies three entries',
        extraState: { leaderId: 'S2' },
        because:
          "No client is waiting on a follower, so send no reply. The code from task 2 already replies to the leader's AppendEntries.",
      }),
      noReplyRow({
        name: 'a leader applies three entries',
        extraState: { role: 'leader' },
        because:
          'Report results with ctx.apply, and send no replies while applying entries. The code that handles clients sends the replies.',
      }),
    ],
  });
  // Code that awaits may be called again before it has finished.
  await table({
    rule: raftRules.applyingInOrder,
    rows: [
      overlappingCallsRow({
        name: 'the log grows, and applyCommitted is called again without delay',
        tags: ['overlapping-calls'],
        steps: threePuts,
        commits: [2, 3, 3],
        because:
          'If your code awaits, the node may call applyCommitted again in the meantime. The two calls together must apply each entry once, in order.',
      }),
    ],
  });
});
