import {
  canonicalText,
  logOf,
  mismatch,
  raftRules,
  table,
  tagged,
  test,
  type CallOutcome,
  type Row,
} from '#harness/suite';
import type {
  Command,
  KvOperation,
  KvReply,
  KvRequest,
  Plain,
  ProposalOutcome,
  RaftState,
} from '#tasks/task-10-linearizable-kv';

type Judge = NonNullable<Row['judge']>;

const fromClient = (clientId: string, seq: number, operation: KvOperation): KvRequest => ({
  ...operation,
  clientId,
  seq,
});
const read = (key: string): KvOperation => ({ type: 'read', key });
const write = (key: string, value: Plain): KvOperation => ({ type: 'write', key, value });
const cas = (key: string, from: Plain, to: Plain): KvOperation => ({ type: 'cas', key, from, to });

const last = (outcomes: readonly CallOutcome[]): CallOutcome => outcomes.at(-1) as CallOutcome;
const text = (value: unknown): string => canonicalText(value);

/** Returns `result` as a reply if it is an object with a `type`. */
function asReply(result: unknown): KvReply | undefined {
  return typeof result === 'object' && result !== null && 'type' in result ? (result as KvReply) : undefined;
}

/** Whether a Maelstrom error code leaves the outcome unknown. Custom codes (1000 and up) do. */
const isIndefinite = (code: number): boolean => code === 0 || code === 13 || code >= 1000;

// From requests to commands.

/** A leader of term 2 that has committed an entry of its own term. */
const leader: Partial<RaftState> = {
  currentTerm: 2,
  role: 'leader',
  leaderId: 'S1',
  log: logOf(1, 2),
  commitIndex: 2,
  nextIndex: { S2: 3, S3: 3 },
  matchIndex: { S2: 2, S3: 2 },
};
const follower: Partial<RaftState> = {
  currentTerm: 2,
  role: 'follower',
  leaderId: 'S2',
  log: logOf(1, 2),
  commitIndex: 2,
};
const threeServers = ['S1', 'S2', 'S3'];

const LATE_MS = 10_000;

/** Returns the appended commands, reduced to the fields that tasks 4 and 7 read. */
const appendedCommands = (outcomes: readonly CallOutcome[]): readonly object[] =>
  last(outcomes)
    .state.log.slice(2)
    .map(({ command }) =>
      Object.fromEntries(
        Object.entries(command).filter(([field, value]) => commandFields.includes(field) && value !== undefined),
      ),
    );

const commandFields = ['op', 'key', 'value', 'expected', 'clientId', 'seq'];

/** Requires exactly these commands to have been appended. */
const appends =
  (...commands: readonly Command[]): Judge =>
  (outcomes) =>
    text(appendedCommands(outcomes)) === text(commands)
      ? undefined
      : mismatch(
          'wrong-commands',
          `it appended ${text(appendedCommands(outcomes))} to the log; expected ${text(commands)}`,
          {
            lacksSeq:
              appendedCommands(outcomes).some((command) => 'op' in command) &&
              !appendedCommands(outcomes).some((command) => 'seq' in command),
          },
        );

/** Rejects any reply that reports an operation's result, since nothing has been committed or confirmed yet. */
const noEarlyResult: Judge = (outcomes) => {
  for (const { result, effects } of outcomes) {
    const replies = [result, ...effects.flatMap((effect) => (effect.kind === 'answer' ? [effect.reply] : []))];
    // Errors 20 (no such key) and 22 (precondition failed) are results of the state machine.
    const early = replies
      .map(asReply)
      .find((reply) => reply !== undefined && (reply.type !== 'error' || reply.code === 20 || reply.code === 22));
    if (early) return mismatch('premature-reply', `it replied ${text(early)} without waiting for a majority`);
  }
  return undefined;
};

const allOf =
  (...judges: readonly Judge[]): Judge =>
  (outcomes) =>
    judges.map((judge) => judge(outcomes)).find((found) => found !== undefined);

interface RequestExample {
  readonly name: string;
  readonly state: Partial<RaftState>;
  readonly requests: readonly KvRequest[];
  readonly judge: Judge;
  readonly because: string;
}

const requestRow = ({ name, state, requests, judge, because }: RequestExample): Row => ({
  name,
  state,
  servers: threeServers,
  calls: [
    { call: 'parts.machine.applyCommitted' },
    ...requests.map((request) => ({ call: 'onRequest', with: request, atMs: LATE_MS, mayWait: true as const })),
  ],
  judge,
  because,
});

test('turns requests into commands of the client’s session', () =>
  table({
    rule: raftRules.requests,
    rows: [
      requestRow({
        name: 'a write at the leader',
        state: leader,
        requests: [fromClient('C1', 4, write('x', { a: [1, 2] }))],
        judge: allOf(appends({ op: 'put', key: 'x', value: { a: [1, 2] }, clientId: 'C1', seq: 4 }), noEarlyResult),
        because:
          'A write is appended as a put with its clientId and seq. The client gets a reply only after it is applied.',
      }),
      requestRow({
        name: 'a cas at the leader',
        state: leader,
        requests: [fromClient('C2', 1, cas('x', 1, 2))],
        judge: allOf(appends({ op: 'cas', key: 'x', expected: 1, value: 2, clientId: 'C2', seq: 1 }), noEarlyResult),
        because: 'A cas goes into the log. The state machine evaluates it after applying all earlier entries.',
      }),
      requestRow({
        name: 'a write of a falsy value to an odd key',
        state: leader,
        requests: [fromClient('C1', 7, write('__proto__', 0))],
        judge: allOf(appends({ op: 'put', key: '__proto__', value: 0, clientId: 'C1', seq: 7 }), noEarlyResult),
        because: 'Keys and values can be any JSON value, including 0.',
      }),
      requestRow({
        name: 'a write at a follower',
        state: follower,
        requests: [fromClient('C1', 4, write('x', 1))],
        judge: allOf(appends(), noEarlyResult),
        because: 'Only the leader appends. A follower redirects the client to the leader or forwards the request.',
      }),
      requestRow({
        name: 'a write at a server that knows of no leader',
        state: { ...follower, leaderId: null },
        requests: [fromClient('C1', 4, write('x', 1))],
        judge: allOf(appends(), noEarlyResult),
        because: 'This server knows of no leader, so it must not append the command or return a result.',
      }),
    ],
  }));

test('answers no read from one server’s memory alone', () =>
  table({
    rule: raftRules.freshReads,
    rows: [
      requestRow({
        name: 'a read at a follower',
        state: follower,
        requests: [fromClient('C1', 1, read('k1'))],
        judge: noEarlyResult,
        because: 'A follower must not answer a read from its own state, which may be stale.',
      }),
      requestRow({
        name: 'a read at a leader that has not heard from anybody for ten seconds',
        state: leader,
        requests: [fromClient('C1', 1, read('k1'))],
        judge: noEarlyResult,
        because:
          'A leader must not answer a read without checking with a majority: a newer leader may have accepted writes.',
      }),
    ],
  }));

// Replies to clients.

const ok = (value: Plain = null): ProposalOutcome => ({ ok: true, value });
const refused = (error: string): ProposalOutcome => ({ ok: false, error });
const notLeader = (leaderId: string | null): ProposalOutcome => ({ ok: false, error: 'not-leader', leaderId });
const unknownOutcome: ProposalOutcome = { ok: false, error: 'unknown' };

/** Calls `toReply` with a proposal's outcome and checks the reply with `isCorrect`. */
function reply(
  name: string,
  operation: KvOperation,
  outcome: ProposalOutcome,
  isCorrect: (reply: KvReply) => boolean,
  expected: string,
  because: string,
): Row {
  return {
    name,
    // `toReply` takes the request as its first argument instead of the state.
    state: { own: { request: fromClient('C1', 3, operation) } },
    calls: [{ call: 'toReply', on: 'own.request', with: outcome }],
    judge: (outcomes) => {
      const { result } = last(outcomes);
      const actual = asReply(result);
      return actual && isCorrect(actual)
        ? undefined
        : mismatch('wrong-reply', `toReply returned ${text(result)}; expected ${expected}`, {
            hasErrorCode: typeof (result as { readonly code?: unknown } | undefined)?.code === 'number',
          });
    },
    because,
  };
}

const isValue =
  (value: Plain) =>
  (actual: KvReply): boolean =>
    actual.type === 'read_ok' && text(actual.value) === text(value);
const isCode =
  (...codes: readonly number[]) =>
  (actual: KvReply): boolean =>
    actual.type === 'error' && codes.includes(actual.code);
const isType =
  (type: string) =>
  (actual: KvReply): boolean =>
    actual.type === type;

test('tells a client what became of its command', () =>
  table({
    rule: raftRules.replies,
    rows: [
      reply('a write was executed', write('x', 1), ok(), isType('write_ok'), 'write_ok', 'The put was executed.'),
      reply(
        'a cas was executed',
        cas('x', 1, 2),
        ok(),
        isType('cas_ok'),
        'cas_ok',
        'The key held the expected value, so the cas succeeded.',
      ),
      reply(
        'a read found 3',
        read('x'),
        ok(3),
        isValue(3),
        'read_ok with 3',
        'A successful read returns the key’s value.',
      ),
      ...[0, false, ''].map((value) =>
        reply(
          `a read found ${text(value)}`,
          read('x'),
          ok(value),
          isValue(value),
          `read_ok with ${text(value)}`,
          'Only null means that the key is missing. Any other value is a successful read.',
        ),
      ),
      reply(
        'a read found an object',
        read('x'),
        ok({ a: [1, { b: null }] }),
        isValue({ a: [1, { b: null }] }),
        'read_ok with that object',
        'A value can be any JSON value, including an object.',
      ),
      reply(
        'a read found nothing',
        read('x'),
        ok(null),
        isCode(20),
        'error 20',
        'The machine gives null where the key is missing: Maelstrom’s error 20.',
      ),
      reply(
        'a cas found another value',
        cas('x', 1, 2),
        refused('another value'),
        isCode(20, 22),
        'error 22',
        'The machine executed the command and refused it: it did not find what the client expected.',
      ),
      reply(
        'a cas found no value',
        cas('x', 1, 2),
        refused('no such key'),
        isCode(20, 22),
        'error 20 or 22',
        'The machine executed the command and refused it: it did not find what the client expected.',
      ),
    ],
  }));

const indefiniteErrorText = 'an indefinite error, 0 or 13';

const indefiniteRow = (name: string, operation: KvOperation): Row =>
  reply(
    name,
    operation,
    unknownOutcome,
    (actual) => actual.type === 'error' && isIndefinite(actual.code),
    indefiniteErrorText,
    'The next leader may still commit the command, so the error must be indefinite.',
  );

const notLeaderRow = (name: string, operation: KvOperation, leaderId: string | null): Row =>
  reply(
    name,
    operation,
    notLeader(leaderId),
    (actual) => actual.type === 'error' && ![20, 21, 22].includes(actual.code),
    'error 11, or an indefinite one',
    'The command was not executed, so the reply must not be a success or a state machine error.',
  );

const operations: readonly (readonly [name: string, operation: KvOperation])[] = [
  ['a read', read('x')],
  ['a write', write('x', 1)],
  ['a cas', cas('x', 1, 2)],
];

test('says for certain only what is certain', () =>
  table({
    rule: raftRules.certainty,
    rows: [
      ...operations
        .slice(1)
        .map(([name, operation]) =>
          tagged('leadership-lost', indefiniteRow(`${name}, and leadership was lost`, operation)),
        ),
      tagged(
        'leadership-lost',
        reply(
          'a read, and leadership was lost',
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
    ],
  }));

// The specification.

interface SpecExample {
  readonly name: string;
  /** The key's initial value. Omitted if the key does not exist. */
  readonly value?: Plain;
  readonly operation: KvOperation;
  readonly after?: Plain;
  readonly hears: (reply: KvReply) => boolean;
  readonly expected: string;
}

const specRow = ({ name, value, operation, after, hears, expected }: SpecExample): Row => ({
  name,
  state: { own: value === undefined ? {} : { value } },
  calls: [{ call: 'specify', on: 'own.value', with: operation }],
  judge: (outcomes) => {
    const { result } = last(outcomes);
    const actual = (result ?? {}) as { readonly value?: Plain; readonly result?: unknown };
    if (text(actual.value) !== text(after))
      return `afterwards the key holds ${text(actual.value)}; expected ${text(after)}`;
    const actualReply = asReply(actual.result);
    return actualReply && hears(actualReply) ? undefined : `the result is ${text(actual.result)}; expected ${expected}`;
  },
  because:
    'This is one operation with no other at the same time: a read changes nothing, a write always succeeds, and a cas writes only if the key holds `from`.',
});

const successRow = (name: string, value: Plain, operation: KvOperation, after: Plain, expected: string): Row =>
  specRow({
    name,
    value,
    operation,
    after,
    hears: (actual) => (operation.type === 'read' ? isValue(value)(actual) : isType(expected)(actual)),
    expected,
  });
const failedCasRow = (name: string, value: Plain, operation: KvOperation): Row =>
  specRow({ name, value, operation, after: value, hears: isCode(22), expected: 'error 22' });

const withProtoField = (value: Plain): Plain => JSON.parse(`{"__proto__":${JSON.stringify(value)},"b":1}`) as Plain;

test('specifies the register, one operation at a time', () =>
  table({
    rule: raftRules.specification,
    rows: [
      specRow({ name: 'a read of a missing key', operation: read('x'), hears: isCode(20), expected: 'error 20' }),
      specRow({
        name: 'a write creates the key',
        operation: write('x', 1),
        after: 1,
        hears: isType('write_ok'),
        expected: 'write_ok',
      }),
      specRow({
        name: 'a cas on a missing key',
        operation: cas('x', 1, 2),
        hears: isCode(20, 22),
        expected: 'error 20',
      }),
      ...[1, 0, false, '', 'text', [1, 2], { a: 1 }].map((value) =>
        successRow(`a read of ${text(value)}`, value, read('x'), value, `read_ok with ${text(value)}`),
      ),
      successRow('a write over another value', 1, write('x', 2), 2, 'write_ok'),
      successRow('a write of the same value', 1, write('x', 1), 1, 'write_ok'),
      successRow('a cas that finds its value', 1, cas('x', 1, 2), 2, 'cas_ok'),
      successRow('a cas from a value to the same', 1, cas('x', 1, 1), 1, 'cas_ok'),
      successRow('a cas from 0', 0, cas('x', 0, 1), 1, 'cas_ok'),
      failedCasRow('a cas that finds another value', 1, cas('x', 2, 3)),
      failedCasRow('a cas that finds 0 and wants false', 0, cas('x', false, 1)),
      failedCasRow('a cas that finds 1 and wants "1"', 1, cas('x', '1', 2)),
      failedCasRow('a cas that finds an array and wants an object', ['a'], cas('x', { 0: 'a' }, 1)),
      successRow(
        'a cas that finds an equal object',
        { a: 1, b: [2, { c: 3 }] },
        cas('x', { a: 1, b: [2, { c: 3 }] }, 'new'),
        'new',
        'cas_ok',
      ),
      successRow(
        'a cas whose object has its fields in another order',
        { a: 1, b: { c: 2, d: 3 } },
        cas('x', { b: { d: 3, c: 2 }, a: 1 }, 'new'),
        'new',
        'cas_ok',
      ),
      successRow(
        'a cas whose array holds an object with its fields in another order',
        [{ a: 1, b: 2 }],
        cas('x', [{ b: 2, a: 1 }], 'new'),
        'new',
        'cas_ok',
      ),
      failedCasRow('a cas that finds 0 and wants an empty object', 0, cas('x', {}, 1)),
      failedCasRow('a cas that finds an empty object and wants 0', {}, cas('x', 0, 1)),
      failedCasRow(
        'a cas that finds null in a field and wants an empty object there',
        { a: null },
        cas('x', { a: {} }, 1),
      ),
      failedCasRow(
        'a cas that finds an empty object in a field and wants null there',
        { a: {} },
        cas('x', { a: null }, 1),
      ),
      failedCasRow('a cas whose array has another order', [1, 2], cas('x', [2, 1], 1)),
      failedCasRow('a cas whose object has a field more', { a: 1 }, cas('x', { a: 1, b: 2 }, 1)),
      failedCasRow('a cas whose object has a field less', { a: 1, b: 2 }, cas('x', { a: 1 }, 1)),
      failedCasRow('a cas whose object has another key', { a: 1, b: 2 }, cas('x', { a: 1, c: 2 }, 1)),
      successRow(
        'a cas that finds an equal field __proto__',
        withProtoField({ a: 1 }),
        cas('x', withProtoField({ a: 1 }), 1),
        1,
        'cas_ok',
      ),
      failedCasRow(
        'a cas that finds another field __proto__',
        withProtoField({ a: 1 }),
        cas('x', withProtoField({ a: 2 }), 1),
      ),
      successRow('a write to the key __proto__', 1, write('__proto__', 2), 2, 'write_ok'),
    ],
  }));
