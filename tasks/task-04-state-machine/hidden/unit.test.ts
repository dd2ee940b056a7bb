import {
  canonicalText,
  plainProblem,
  raftRules,
  results,
  table,
  tagged,
  test,
  wrong,
  type Call,
  type CallOutcome,
  type Row,
  type WrongFact,
} from '#harness/suite';
import type { ApplyResult, Command, Index, LogEntry, Plain, RaftState } from '#tasks/task-04-state-machine';
import {
  anyFailure,
  apply,
  cas,
  describeMismatch,
  found,
  get,
  matchesExpected,
  noop,
  okNull,
  remove,
  set,
  unknownCommand,
  wrongPartOf,
  type Step,
} from './commands.ts';

type Check = NonNullable<Row['check']>;

// Rows that call applyCommand directly.

interface Example {
  readonly name: string;
  readonly steps: readonly Step[];
  readonly because: string;
}

const commandsRow = ({ name, steps, because }: Example): Row => ({
  name,
  state: {},
  calls: steps.map(([command], i) => apply(i + 1, command)),
  check: (outcomes) => {
    const at = steps.findIndex(([, expectedResult], i) => !matchesExpected(outcomes[i]?.result, expectedResult));
    const [command, expectedResult] = steps[at] ?? [];
    return (
      command &&
      expectedResult && {
        kind: 'command-result',
        message: describeMismatch(at + 1, command, outcomes[at]?.result, expectedResult),
        callNumber: at + 1,
        wrong: wrong.result(...wrongPartOf(outcomes[at]?.result, expectedResult)),
      }
    );
  },
  because,
});

/** Builds a row that stores the value under the key, reads it back and deletes it. */
const roundTripRow = (key: string, value: Plain): Row =>
  tagged(
    'unusual-key-or-value',
    commandsRow({
      name: `${canonicalText(value)} under the key ${canonicalText(key)}`,
      steps: [
        [get(key), okNull],
        [set(key, value), okNull],
        [get(key), found(value)],
        [remove(key), okNull],
        [get(key), okNull],
      ],
      because:
        key in Object.prototype
          ? `Every ordinary object already has a property named ${key}. Keep the data in a Map, which accepts any key.`
          : `The key ${canonicalText(key)} must be missing before the put, hold its value after the put, and be missing after the delete.`,
    }),
  );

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
      ...['__proto__', 'constructor', 'toString', 'hasOwnProperty', 'length', 'size', '', '0', '10', ' ', 'é'].map(
        (key) => roundTripRow(key, 'v'),
      ),
      ...[0, '', false, null, [], {}, [null, [0]], { a: { b: [1, { c: '' }] } }, { constructor: 1 }].map((value) =>
        roundTripRow('k', value),
      ),
    ],
  }));

/**
 * Builds a row that stores a value (unless it is undefined), runs a cas, and reads the key to see whether the cas took
 * effect.
 */
const casRow = (stored: Plain | undefined, expected: Plain, succeeds: boolean, because: string): Row =>
  commandsRow({
    name: `cas expects ${canonicalText(expected)}, and ${stored === undefined ? 'the key is missing' : `the stored value is ${canonicalText(stored)}`}`,
    steps: [
      [stored === undefined ? noop : set('k', stored), okNull],
      [cas('k', expected, 'new'), succeeds ? okNull : anyFailure],
      [get('k'), succeeds ? found('new') : found(stored ?? null)],
    ],
    because,
  });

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

// Rows that apply a log through applyCommitted.

const logWith = (commands: readonly Command[]): LogEntry[] => commands.map((command) => ({ term: 1, command }));

interface Applied {
  readonly index: Index;
  readonly entry: LogEntry;
  readonly result: ApplyResult;
}

function appliedIn(outcomes: readonly CallOutcome[]): readonly Applied[] {
  return outcomes.flatMap(({ effects }) =>
    effects.filter(({ kind }) => kind === 'apply'),
  ) as unknown as readonly Applied[];
}

/** Returns the first report that is out of order or too many, or else the first that is missing. */
function findWrongReport(outcomes: readonly CallOutcome[], count: number): WrongFact {
  const reports = outcomes.flatMap((outcome, i) => appliedIn([outcome]).map(({ index }) => ({ index, call: i + 1 })));
  const at = reports.findIndex(({ index }, i) => index !== i + 1 || i >= count);
  const report = reports[at];
  if (!report) return wrong.missing('apply', { index: reports.length + 1 });
  return { ...wrong.action('apply', { index: report.index }, at < count ? 'index' : undefined), call: report.call };
}

interface LogExample extends Example {
  /** commitIndex before each call of applyCommitted. Defaults to one call with all steps committed. */
  readonly commits?: readonly Index[];
  /** Uncommitted commands that follow the steps in the log. */
  readonly uncommitted?: readonly Command[];
  readonly initialState?: Partial<RaftState>;
}

/** Builds a row in which applyCommitted must report exactly the example's steps, in order. */
const logRow = ({
  name,
  steps,
  commits = [steps.length],
  uncommitted = [],
  initialState,
  because,
}: LogExample): Row => {
  const commands = [...steps.map(([command]) => command), ...uncommitted];
  return {
    name,
    state: { currentTerm: 1, log: logWith(commands), ...initialState },
    calls: commits.map((commitIndex) => ({ call: 'applyCommitted', sets: { commitIndex } })),
    leaves: { lastApplied: steps.length, commitIndex: commits.at(-1) ?? 0, log: logWith(commands) },
    check: reportsApplied(steps),
    because,
    reasons: {
      commitIndex: 'Applying entries advances lastApplied. It must not change commitIndex.',
      log: 'Applying an entry must not modify the log. Other servers, and this one after a restart, apply the same entries.',
    },
  };
};

const reportsApplied =
  (steps: readonly Step[]): Check =>
  (outcomes) => {
    const applied = appliedIn(outcomes);
    const indices = applied.map(({ index }) => index);
    const expectedIndices = steps.map((_, i) => i + 1);
    if (indices.join(' ') !== expectedIndices.join(' '))
      return {
        kind: 'applied-indices',
        message: `it reported the entries [${indices.join(', ')}] as applied, but should report [${expectedIndices.join(', ')}]`,
        details: { actual: indices, expected: expectedIndices },
        wrong: findWrongReport(outcomes, steps.length),
      };
    for (const [i, [command, expectedResult]] of steps.entries()) {
      const { entry, result } = applied[i] as Applied;
      const callNumber = outcomes.findIndex((outcome) => appliedIn([outcome]).some(({ index }) => index === i + 1)) + 1;
      if (canonicalText(entry) !== canonicalText({ term: 1, command }))
        return {
          kind: 'wrong-entry-reported',
          message: `entry ${i + 1} is reported as ${canonicalText(entry)}; expected ${canonicalText({ term: 1, command })}`,
          callNumber,
          wrong: wrong.action('apply', { index: i + 1 }, 'entry'),
        };
      if (!matchesExpected(result, expectedResult))
        return {
          kind: 'wrong-result-reported',
          message: describeMismatch(i + 1, command, result, expectedResult),
          callNumber,
          wrong: wrong.action('apply', { index: i + 1 }, 'result'),
        };
    }
    return undefined;
  };

/** Builds an example with a failing command between two puts. */
const betweenPuts = (name: string, middle: Command, because: string): Example => ({
  name,
  steps: [
    [set('k', 1), okNull],
    [middle, anyFailure],
    [set('l', 2), okNull],
    [get('k'), found(1)],
  ],
  because,
});

const failingCommands: readonly Example[] = [
  betweenPuts(
    'a cas whose expected value does not match',
    cas('k', 2, 3),
    'A failed cas returns a failure result. The entry still counts as applied. Otherwise the server could never apply the next entry.',
  ),
  betweenPuts(
    'a cas on a missing key',
    cas('x', 1, 2),
    'A cas on a missing key returns a failure result, and later entries are still applied.',
  ),
  betweenPuts(
    'an unknown operation',
    unknownCommand,
    'Every server gets this unknown operation in its log. Each server must return the same failure result and continue.',
  ),
  betweenPuts(
    'an unknown operation that has no key',
    { op: 'compact' } as unknown as Command,
    'An unknown operation may have any fields. It returns a failure result and still counts as applied.',
  ),
];

test('returns an error result for a failed command and continues', () =>
  table({
    rule: raftRules.operations,
    rows: [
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

const isSameDigest = (before: CallOutcome | undefined, after: CallOutcome | undefined): boolean =>
  canonicalText(before?.result) === canonicalText(after?.result);

/**
 * Builds a row that applies two entries and then an entry with the wrong index. That entry must leave the state machine
 * unchanged.
 */
const outOfOrderRow = (name: string, index: Index, command: Command, because: string): Row => ({
  name,
  state: {},
  calls: [
    apply(1, set('k', 1)),
    apply(2, set('l', 2)),
    { call: 'digest', on: 'machine' },
    { ...apply(index, command), catchesError: true },
    { call: 'digest', on: 'machine' },
    apply(3, get('k')),
  ],
  check: ([, , before, , after, third]) => {
    if (!isSameDigest(before, after))
      return {
        kind: 'refused-entry-applied',
        message: `entry ${index} is out of order, but it changed the digest from ${canonicalText(before?.result)} to ${canonicalText(after?.result)}`,
        callNumber: 4,
        wrong: wrong.state('machine'),
      };
    return matchesExpected(third?.result, found(1))
      ? undefined
      : plainProblem(
          describeMismatch(3, get('k'), third?.result, found(1)),
          wrong.result(...wrongPartOf(third?.result, found(1))),
        );
  },
  because,
});

const throwsRow = (name: string, before: readonly Command[], index: Index): Row => ({
  name,
  state: {},
  calls: [...before.map((command, i) => apply(i + 1, command)), { ...apply(index, set('k', 9)), catchesError: true }],
  returns: 'refused',
  because: `The next entry to apply is ${before.length + 1}, so applying entry ${index} must throw an Error.`,
});

test('throws when an entry is applied out of order', () =>
  table({
    rule: raftRules.applyingInOrder,
    rows: [
      throwsRow('entry 2 is applied first', [], 2),
      throwsRow('entry 0 is applied first', [], 0),
      throwsRow('entry 1 is applied twice', [set('k', 1)], 1),
      throwsRow('entry 3 is applied right after entry 1', [set('k', 1)], 3),
      throwsRow('entry 2 fails, and then is applied again', [set('k', 1), cas('k', 2, 3)], 2),
      outOfOrderRow(
        'the state after an out-of-order put',
        4,
        set('k', 9),
        'An out-of-order entry must not change the state machine. Entry 3 is still next.',
      ),
      outOfOrderRow(
        'the state after a put with a repeated index',
        2,
        set('l', 9),
        'An out-of-order entry must not change the state machine. Entry 3 is still next.',
      ),
    ],
  }));

const threePuts: readonly Step[] = [
  [set('a', 1), okNull],
  [set('b', 2), okNull],
  [set('a', 3), okNull],
];

test('applies only committed entries, in log order', () =>
  table({
    rule: raftRules.applying,
    rows: [
      tagged(
        'puts-only',
        logRow({
          name: 'three entries, all committed',
          steps: threePuts,
          because: 'commitIndex is 3, so entries 1 to 3 are applied, in this order.',
        }),
      ),
      tagged(
        'puts-only',
        logRow({
          name: 'three entries, one committed',
          steps: threePuts.slice(0, 1),
          uncommitted: [set('b', 2), set('a', 3)],
          because: "Entries 2 and 3 are not committed, so don't apply them: another leader may still replace them.",
        }),
      ),
      tagged(
        'puts-only',
        logRow({
          name: 'three entries, none committed',
          steps: [],
          uncommitted: [set('a', 1), set('b', 2), set('a', 3)],
          because: 'commitIndex is 0, so nothing may be applied.',
        }),
      ),
      logRow({
        name: "the leader's log has uncommitted entries",
        steps: threePuts.slice(0, 2),
        uncommitted: [set('a', 3), noop],
        initialState: { role: 'leader', nextIndex: { S2: 5 }, matchIndex: { S2: 2 } },
        because: 'A leader also applies entries only after they are committed.',
      }),
      tagged(
        'puts-only',
        logRow({
          name: 'three entries are committed one at a time',
          steps: threePuts,
          commits: [1, 2, 3],
          because: 'Each call must apply the entries after lastApplied, up to commitIndex.',
        }),
      ),
      tagged(
        'puts-only',
        logRow({
          name: 'commitIndex has not moved between two calls',
          steps: threePuts.slice(0, 2),
          commits: [2, 2],
          uncommitted: [set('a', 3)],
          because: 'Each entry is applied only once.',
        }),
      ),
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
      tagged(
        'failing-command',
        logRow({
          name: 'the last committed command fails, and more entries are committed later',
          steps: [
            [set('k', 1), okNull],
            [cas('k', 2, 3), anyFailure],
            [unknownCommand, anyFailure],
            [get('k'), found(1)],
          ],
          commits: [2, 3, 4],
          because: 'A failed command still counts as applied: lastApplied advances, and the command is not retried.',
        }),
      ),
      logRow({
        name: 'a candidate has committed entries left to apply',
        steps: threePuts.slice(0, 2),
        uncommitted: [set('a', 3)],
        initialState: { role: 'candidate' },
        because: 'A server applies exactly the committed entries, in every role.',
      }),
    ],
  }));

// Digests.

/** A command to apply, or a digest check: `=` must equal the digest at the first `=`, and `≠` must differ from it. */
type DigestStep = Command | '=' | '≠';

const equalDigests = ['digests-differ'];
const distinctDigests = ['digests-collide'];

function digestRow(
  name: string,
  digestSteps: readonly DigestStep[],
  because: string,
  explains = [...equalDigests, ...distinctDigests],
): Row {
  let index = 0;
  const calls = digestSteps.map((step): Call =>
    typeof step === 'string' ? { call: 'digest', on: 'machine' } : apply(++index, step),
  );
  return {
    name,
    state: {},
    calls,
    check: (outcomes) => {
      const digests = outcomes.map(({ result }) => result);
      const firstCall = digestSteps.indexOf('=') + 1;
      const first = digests[firstCall - 1];
      const at = digestSteps.findIndex(
        (step, i) => typeof step === 'string' && (step === '=') !== (digests[i] === first),
      );
      if (typeof first !== 'string')
        return {
          kind: 'digest-not-a-string',
          message: `digest returned ${canonicalText(first)}; expected a string`,
          callNumber: firstCall,
          wrong: wrong.result(),
        };
      if (at < 0) return undefined;
      const returned = `digest() returned ${canonicalText(first)} in call ${firstCall}`;
      return {
        kind: digestSteps[at] === '=' ? 'digests-differ' : 'digests-collide',
        message:
          digestSteps[at] === '='
            ? `${returned} and ${canonicalText(digests[at])} in call ${at + 1}, although the contents should be the same`
            : `${returned} and again in call ${at + 1}, although the contents should differ`,
        callNumber: at + 1,
        wrong: wrong.result(),
      };
    },
    because,
    explains,
  };
}

/**
 * Returns steps that apply three puts in all six orders and expect equal digests. Each order starts by deleting the
 * three keys.
 */
function inAnyOrder(puts: readonly Command[]): readonly DigestStep[] {
  const orders = puts.flatMap((first) =>
    puts.flatMap((second) =>
      puts
        .filter((third) => first !== second && second !== third && third !== first)
        .map((third) => [first, second, third]),
    ),
  );
  const removals = puts.flatMap((command) => ('key' in command ? [remove(command.key)] : []));
  return orders.flatMap((order): DigestStep[] => [...removals, ...order, '=']);
}

const fieldsIn = (order: readonly number[]): Plain => Object.fromEntries(order.map((n) => [`f${n}`, n]));

/** Pairs of distinct values that a naive serialisation confuses. */
const confusablePairs: readonly (readonly [Plain, Plain])[] = [
  [1, '1'],
  [0, false],
  ['', null],
  [null, 'null'],
  [[], {}],
  [['a', 'b'], ['a,b']],
  [
    [1, [2]],
    [[1], 2],
  ],
  [[1, 2], [12]],
  [{ a: 1 }, { a: 2 }],
  [{ a: { b: 1 } }, { a: { b: 2 } }],
  [{ a: 1 }, '{"a":1}'],
];

/**
 * Computes the solution's digest after `puts`, and returns a function that extracts the substring from `from` to `to`
 * inclusive. That function returns undefined if the digest has no such substring, for example because it is a hash.
 */
async function makeDigestSlicer(puts: readonly Command[]): Promise<(from: string, to: string) => string | undefined> {
  const calls: Call[] = [...puts.map((command, i) => apply(i + 1, command)), { call: 'digest', on: 'machine' }];
  const text = String((await results({ rule: raftRules.determinism, state: {}, calls })).at(-1)?.result);
  return (from, to) => {
    const [start, end] = [text.indexOf(from), text.indexOf(to)];
    return start >= 0 && end > start ? text.slice(start, end + to.length) : undefined;
  };
}

/**
 * Builds rows that try to cause a digest collision, with a key or value that contains the solution's own separators.
 */
async function collisionRows(
  label: string,
  putsOf: (fields: Readonly<Record<string, string>>) => readonly Command[],
): Promise<readonly Row[]> {
  const twoPuts = putsOf({ apple: 'red', pear: 'green' });
  const sliceDigest = await makeDigestSlicer(twoPuts);
  const removals = twoPuts.flatMap((command) => ('key' in command ? [remove(command.key)] : []));
  const [name, text] = [sliceDigest('apple', 'pear'), sliceDigest('red', 'green')];
  return [...(name === undefined ? [] : [{ [name]: 'green' }]), ...(text === undefined ? [] : [{ apple: text }])].map(
    (fields) =>
      digestRow(
        `two ${label}, compared with a single one: ${canonicalText(fields)}`,
        [...twoPuts, '=', ...removals, ...putsOf(fields), '≠'],
        "Different contents need different digests, even if a key or string contains the digest's own separators.",
      ),
  );
}

test('computes the digest from the contents, ignoring key order', async () =>
  table({
    rule: raftRules.determinism,
    rows: [
      ...[
        ['a', 'b'],
        ['10', '9'],
        ['é', 'e\u0301'],
        ['a', 'B'],
        ['1', '01'],
        ['x', '__proto__'],
      ].map(([one = '', other = '']) =>
        tagged(
          'insertion-order',
          digestRow(
            `the keys ${canonicalText(one)} and ${canonicalText(other)}, put in either order`,
            [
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
            'The same keys and values must give the same digest, regardless of insertion order.',
            equalDigests,
          ),
        ),
      ),
      tagged(
        'undone-change',
        digestRow(
          'a put followed by a delete',
          ['=', set('k', 1), '≠', remove('k'), '='],
          'The put must change the digest. The delete must empty the state machine again, and so restore the first digest.',
        ),
      ),
      tagged(
        'undone-change',
        digestRow(
          'a value is changed and then restored',
          [set('k', 1), '=', set('k', 2), '≠', set('k', 1), '=', noop, '=', get('k'), '=', cas('k', 5, 6), '='],
          'The digest depends only on the current contents, not on earlier writes, reads or failed commands.',
          equalDigests,
        ),
      ),
      digestRow(
        'three keys, put in any order',
        inAnyOrder([set('a', 1), set('b', 2), set('c', 3)]),
        'The same keys and values must give the same digest, regardless of insertion order.',
      ),
      digestRow(
        'the fields of a value in any order',
        [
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
        "The order of an object's fields must not affect the digest.",
      ),
      tagged(
        'insertion-order',
        digestRow(
          'an object whose field names and values contain commas, with its fields in either order',
          [set('k', { a: 'b,1', 'a,b': 1 }), '=', set('k', { 'a,b': 1, a: 'b,1' }), '='],
          "The order of an object's fields must not affect the digest.",
        ),
      ),
      tagged(
        'insertion-order',
        digestRow(
          'an object inside an array, with its fields in either order',
          [set('k', [{ a: 1, b: 2 }]), '=', set('k', [{ b: 2, a: 1 }]), '='],
          "The order of an object's fields must not affect the digest.",
        ),
      ),
      digestRow(
        'a key that holds null, compared with a missing key',
        [set('k', null), '=', remove('k'), '≠'],
        'A key that holds null differs from a missing key, so the digests must differ.',
      ),
      digestRow(
        'an extra key with the same value',
        [set('a', 1), '=', set('b', 1), '≠', remove('a'), '≠'],
        'The digest must depend on the keys as well as the values.',
      ),
      digestRow(
        'keys and values that look the same when joined with commas',
        [set('a', 'b'), set('c', 'd'), '=', remove('c'), set('a', 'b,c,d'), '≠', remove('a'), set('a,b,c', 'd'), '≠'],
        'Different contents need different digests, even if their keys and values look the same when concatenated.',
      ),
      ...(await collisionRows('keys', (fields) => Object.entries(fields).map(([key, value]) => set(key, value)))),
      ...(await collisionRows('fields', (fields) => [set('k', fields)])),
      ...confusablePairs.map(([one, other]) =>
        digestRow(
          `the same key holds ${canonicalText(one)}, and then ${canonicalText(other)}`,
          [set('k', one), '=', set('k', other), '≠', set('k', one), '='],
          "The contents differ, so the digests must differ too. Otherwise the digest can't detect replicas that have diverged.",
          distinctDigests,
        ),
      ),
    ],
  }));

// Aliasing between the state machine, the log and callers.

const nested = { list: [1, { deep: 'x' }], name: 'n' };

/**
 * Builds a row that applies the commands and mutates the result of a get. The state machine and the log must stay
 * unchanged.
 */
const mutatedResultRow = (name: string, commands: readonly Command[], value: Plain): Row => ({
  name,
  state: { currentTerm: 1, log: logWith(commands) },
  calls: [
    { call: 'applyCommitted', sets: { commitIndex: commands.length } },
    apply(commands.length + 1, get('k')),
    { ...apply(commands.length + 2, get('k')), mutatesResult: true },
    apply(commands.length + 3, get('k')),
  ],
  leaves: { log: logWith(commands) },
  check: ([, before, , after]) => {
    if (!matchesExpected(before?.result, found(value)))
      return {
        kind: 'command-result',
        message: describeMismatch(commands.length + 1, get('k'), before?.result, found(value)),
        callNumber: 2,
        wrong: wrong.result(...wrongPartOf(before?.result, found(value))),
      };
    return matchesExpected(after?.result, found(value))
      ? undefined
      : {
          kind: 'machine-value-changed',
          message: `after the caller modified an earlier result, get returned ${canonicalText(after?.result)}; expected ${canonicalText(found(value))}`,
          wrong: { ...wrong.result('value'), call: 3 },
        };
  },
  because: 'The caller mutated a result in place. That must not change the state machine or the log.',
  explains: ['machine-value-changed', 'state'],
});

test('shares no mutable objects between the store, the log and callers', () =>
  table({
    rule: raftRules.apart,
    rows: [
      tagged(
        'caller-mutates-result',
        mutatedResultRow('the caller mutates a value that was stored by a put', [set('k', nested)], nested),
      ),
      tagged(
        'caller-mutates-result',
        mutatedResultRow(
          'the caller mutates a value that was stored by a cas',
          [set('k', 1), cas('k', 1, nested)],
          nested,
        ),
      ),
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
  }));

/**
 * Fails if the call sent more than one reply, or replied before it applied the last entry. Either shows that the code
 * replies for individual entries.
 */
const sendsNoReplies: Check = (outcomes) => {
  const effects = outcomes.at(-1)?.effects ?? [];
  const replies = effects.filter(({ kind }) => kind === 'answer');
  const isEarly =
    effects.findIndex(({ kind }) => kind === 'answer') < effects.findLastIndex(({ kind }) => kind === 'apply');
  const [reply] = replies;
  if (!reply || (replies.length === 1 && !isEarly)) return undefined;
  return {
    kind: 'replied-while-applying',
    message: `it sent replies while applying entries: ${replies.map((effect) => canonicalText('reply' in effect ? effect.reply : undefined)).join(', ')}; expected none`,
    wrong: wrong.effect(reply),
  };
};

const noReplyRow = (name: string, initialState: Partial<RaftState>, because: string): Row => ({
  name,
  state: { currentTerm: 1, log: logWith(threePuts.map(([command]) => command)), commitIndex: 3, ...initialState },
  calls: [{ call: 'applyCommitted' }],
  check: sendsNoReplies,
  because,
});

/** Builds a row whose log ends at commitIndex in every call, because step 2 may apply the whole log. */
function growingLogRow(example: LogExample): Row {
  const { steps, commits = [steps.length] } = example;
  const log = logWith(steps.map(([command]) => command));
  const row = logRow(example);
  return {
    ...row,
    state: { ...row.state, log: [] },
    calls: commits.map((commitIndex) => ({
      call: 'applyCommitted',
      sets: { commitIndex, log: log.slice(0, commitIndex) },
    })),
  };
}

const round: readonly Step[] = [
  [remove('k'), okNull],
  [set('k', 1), okNull],
  [cas('k', 1, 2), okNull],
  [get('k'), found(2)],
];
const ROUND_INTERVAL_MS = 1000;

/** Builds a row that tells results that vary between equal rounds from results that are always wrong. */
function repeatedRoundsRow(count: number): Row {
  const steps = Array.from({ length: count }, () => round).flat();
  const row = growingLogRow({
    name: 'a leader applies the same four commands once a second',
    steps,
    commits: Array.from({ length: count }, (_, i) => (i + 1) * round.length),
    initialState: { role: 'leader' },
    because: "Results depend only on the commands, not on the clock, random numbers or the server's role.",
  });
  return {
    ...row,
    calls: row.calls.map((call, i) => ({ ...call, atMs: i * ROUND_INTERVAL_MS })),
    check: (outcomes) => {
      const problem = reportsApplied(steps)(outcomes);
      if (typeof problem !== 'object' || problem.kind !== 'wrong-result-reported') return problem;
      const texts = appliedIn(outcomes).map(({ result }) => canonicalText(result));
      return texts.some((text, i) => text !== texts[i % round.length]) ? { ...problem, kind: 'results-vary' } : problem;
    },
    explains: ['results-vary'],
  };
}

/** Builds a row whose second call starts while the first is suspended, if the code awaits anything. */
function overlappingCallsRow(): Row {
  const row = growingLogRow({
    name: 'the log grows, and applyCommitted is called again without delay',
    steps: threePuts,
    commits: [2, 3, 3],
    because:
      'If your code awaits, the node may call applyCommitted again in the meantime. The two calls together must apply each entry once, in order.',
  });
  return {
    ...row,
    calls: row.calls.map((call, i): Call =>
      i === 0 ? { ...call, mayWait: true, timers: 0, defersWrites: true } : { ...call, thenMs: 1000 },
    ),
  };
}

test('applies and reports each entry once, and sends no replies', async () => {
  await table({
    rule: raftRules.applyingInOrder,
    rows: [
      tagged(
        'puts-only',
        logRow({
          name: 'a log of three entries',
          steps: threePuts,
          because: 'Entries 1 to 3 must be applied and reported, in this order.',
        }),
      ),
      tagged(
        'puts-only',
        growingLogRow({
          name: 'the log grows between some of the calls',
          steps: threePuts,
          commits: [0, 1, 1, 3],
          because: 'Each call must continue after lastApplied, so that each entry is applied once.',
        }),
      ),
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
      ...failingCommands.map((example) => tagged('failing-command', logRow(example))),
      repeatedRoundsRow(6),
    ],
  });
  await table({
    rule: raftRules.answering,
    rows: [
      noReplyRow(
        'a follower applies three entries',
        { leaderId: 'S2' },
        "No client is waiting on a follower, so send no reply. The code from task 2 already replies to the leader's AppendEntries.",
      ),
      noReplyRow(
        'a leader applies three entries',
        { role: 'leader' },
        'Report results with ctx.apply, and send no replies while applying entries. The code that handles clients sends the replies.',
      ),
    ],
  });
  await table({ rule: raftRules.applyingInOrder, rows: [tagged('overlapping-calls', overlappingCallsRow())] });
});
