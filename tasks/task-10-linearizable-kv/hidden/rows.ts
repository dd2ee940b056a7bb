import {
  allOf,
  canonicalText,
  isEqual,
  isResultCode,
  logOf,
  plainProblem,
  wrong,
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

type Check = NonNullable<Row['check']>;

export const fromClient = (clientId: string, seq: number, operation: KvOperation): KvRequest => ({
  ...operation,
  clientId,
  seq,
});
export const read = (key: string): KvOperation => ({ type: 'read', key });
export const write = (key: string, value: Plain): KvOperation => ({ type: 'write', key, value });
export const cas = (key: string, from: Plain, to: Plain): KvOperation => ({ type: 'cas', key, from, to });

const last = (outcomes: readonly CallOutcome[]): CallOutcome => outcomes.at(-1) as CallOutcome;
export const stringify = (value: unknown): string => canonicalText(value);

/** Returns `result` as a reply if it is an object with a `type`. */
export function asReply(result: unknown): KvReply | undefined {
  return typeof result === 'object' && result !== null && 'type' in result ? (result as KvReply) : undefined;
}

/**
 * Whether a Maelstrom error code leaves the outcome unknown: 0 (timeout), 13 (crash) or a custom code (1000 and up).
 */
const isIndefinite = (code: number): boolean => code === 0 || code === 13 || code >= 1000;

// From requests to commands.

/** A leader of term 2 that has committed an entry of its own term. */
export const leaderState: Partial<RaftState> = {
  currentTerm: 2,
  role: 'leader',
  leaderId: 'S1',
  log: logOf(1, 2),
  commitIndex: 2,
  nextIndex: { S2: 3, S3: 3 },
  matchIndex: { S2: 2, S3: 2 },
};
export const followerState: Partial<RaftState> = {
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
export const appends =
  (...commands: readonly Command[]): Check =>
  (outcomes) =>
    stringify(appendedCommands(outcomes)) === stringify(commands)
      ? undefined
      : {
          kind: 'wrong-commands',
          message: `it appended ${stringify(appendedCommands(outcomes))} to the log; expected ${stringify(commands)}`,
          details: {
            lacksSeq:
              appendedCommands(outcomes).some((command) => 'op' in command) &&
              !appendedCommands(outcomes).some((command) => 'seq' in command),
          },
          wrong: wrong.state('log', 2 + firstWrongCommand(appendedCommands(outcomes), commands), 'command'),
        };

/** Fails on any reply that reports an operation's result, because nothing has been committed or confirmed yet. */
export const noEarlyResult: Check = (outcomes) => {
  for (const [i, { result, effects }] of outcomes.entries()) {
    const replies = [result, ...effects.flatMap((effect) => (effect.kind === 'answer' ? [effect.reply] : []))];
    // Errors 20 (no such key) and 22 (precondition failed) are results of the state machine.
    const early = replies
      .map(asReply)
      .find((reply) => reply !== undefined && (reply.type !== 'error' || isResultCode(reply.code)));
    if (early)
      return {
        kind: 'premature-reply',
        message: `it replied ${stringify(early)} without waiting for a majority`,
        wrong: { ...wrong.action('reply', { type: early.type }), call: i + 1 },
      };
  }
  return undefined;
};

interface RequestExample {
  readonly name: string;
  readonly state: Partial<RaftState>;
  readonly requests: readonly KvRequest[];
  readonly check: Check;
  readonly because: string;
  readonly explains?: readonly string[];
}

export const requestRow = ({ name, state, requests, check, because, explains }: RequestExample): Row => ({
  name,
  state,
  servers: threeServers,
  calls: [
    { call: 'parts.machine.applyCommitted' },
    ...requests.map((request) => ({ call: 'onRequest', with: request, atMs: LATE_MS, mayWait: true as const })),
  ],
  check,
  because,
  ...(explains && { explains }),
  reasons: { 'premature-reply': 'A client may get a result only after a majority has confirmed it.' },
});

/** Also the good case of tests that a store could pass by doing nothing. */
export const writeAtLeaderRow = requestRow({
  name: 'a write at the leader',
  state: leaderState,
  requests: [fromClient('C1', 4, write('x', { a: [1, 2] }))],
  check: allOf(appends({ op: 'put', key: 'x', value: { a: [1, 2] }, clientId: 'C1', seq: 4 }), noEarlyResult),
  because: 'A write is appended as a put with its clientId and seq. The client gets a reply only after it is applied.',
});

/** The value of the key k1 in `leaderState`. */
export const storedValue = (logOf(1)[0]?.command as Extract<Command, { op: 'put' }>).value;

/** A read may get its reply later, or an error that isn't a result. But a result must be the key's value. */
export const readsStoredValue: Check = (outcomes) => {
  const reply = asReply(last(outcomes).result);
  return reply && noEarlyResult(outcomes) && !isReadOf(storedValue)(reply)
    ? plainProblem(
        `it replied ${stringify(reply)}, but the key holds ${stringify(storedValue)}`,
        wrong.result(reply.type === 'read_ok' ? 'value' : 'type'),
      )
    : undefined;
};

/** A solution may collect requests for this long before it acts on them. */
const BATCHING_MS = 1000;

/** Builds a row that fails only if the request leaves no trace: a solution may answer, propose, forward or queue it. */
export const notDroppedRow = (name: string, state: Partial<RaftState>, request: KvRequest, because: string): Row => ({
  name,
  state,
  servers: threeServers,
  calls: [
    { call: 'parts.machine.applyCommitted' },
    { call: 'onRequest', with: request, atMs: LATE_MS, thenMs: BATCHING_MS, mayWait: true },
  ],
  check: ([before, after]) =>
    after?.effects.length === 0 && isEqual(after.state, before?.state)
      ? {
          kind: 'dropped-request',
          message: 'it neither returned a reply nor proposed the request',
          wrong: wrong.missing('reply'),
        }
      : undefined,
  because,
});

// Replies to clients.

export const ok = (value: Plain = null): ProposalOutcome => ({ ok: true, value });
export const failed = (error: string): ProposalOutcome => ({ ok: false, error });
const notLeader = (leaderId: string | null): ProposalOutcome => ({ ok: false, error: 'not-leader', leaderId });
export const unknownOutcome: ProposalOutcome = { ok: false, error: 'unknown' };

/** Builds a row that calls `toReply` with a proposal's outcome and checks the reply with `isCorrect`. */
export function replyRow(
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
    check: (outcomes) => {
      const { result } = last(outcomes);
      const actual = asReply(result);
      return actual && isCorrect(actual)
        ? undefined
        : {
            kind: 'wrong-reply',
            message: `toReply returned ${stringify(result)}; expected ${expected}`,
            details: {
              hasErrorCode: typeof (result as { readonly code?: unknown } | undefined)?.code === 'number',
            },
            wrong: wrong.result(...wrongPartOf(actual, expected)),
          };
    },
    because,
  };
}

export const isReadOf =
  (value: Plain) =>
  (actual: KvReply): boolean =>
    actual.type === 'read_ok' && stringify(actual.value) === stringify(value);
export const isErrorCode =
  (...codes: readonly number[]) =>
  (actual: KvReply): boolean =>
    actual.type === 'error' && codes.includes(actual.code);
export const isType =
  (type: string) =>
  (actual: KvReply): boolean =>
    actual.type === type;

const indefiniteErrorText = 'an indefinite error, 0 or 13';

export const indefiniteRow = (name: string, operation: KvOperation): Row =>
  replyRow(
    name,
    operation,
    unknownOutcome,
    (actual) => actual.type === 'error' && isIndefinite(actual.code),
    indefiniteErrorText,
    'The next leader may still commit the command, so the error must be indefinite.',
  );

export const notLeaderRow = (name: string, operation: KvOperation, leaderId: string | null): Row =>
  replyRow(
    name,
    operation,
    notLeader(leaderId),
    (actual) => actual.type === 'error' && ![20, 21, 22].includes(actual.code),
    'error 11 or an indefinite error',
    'The command was not executed, so the reply must report neither success nor an error from the state machine.',
  );

// The specification.

interface SpecExample {
  readonly name: string;
  /** The key's initial value. Omitted if the key does not exist. */
  readonly value?: Plain;
  readonly operation: KvOperation;
  readonly after?: Plain;
  readonly isCorrect: (reply: KvReply) => boolean;
  readonly expected: string;
}

export const specRow = ({ name, value, operation, after, isCorrect, expected }: SpecExample): Row => ({
  name,
  state: { own: value === undefined ? {} : { value } },
  calls: [{ call: 'specify', on: 'own.value', with: operation }],
  check: (outcomes) => {
    const { result } = last(outcomes);
    const actual = (result ?? {}) as { readonly value?: Plain; readonly result?: unknown };
    if (stringify(actual.value) !== stringify(after))
      return plainProblem(
        `afterwards the key holds ${stringify(actual.value)}; expected ${stringify(after)}`,
        wrong.result('value'),
      );
    const actualReply = asReply(actual.result);
    return actualReply && isCorrect(actualReply)
      ? undefined
      : plainProblem(
          `the result is ${stringify(actual.result)}; expected ${expected}`,
          wrong.result('result', ...wrongPartOf(actualReply, expected)),
        );
  },
  because:
    'The specification runs one operation at a time. A read changes nothing, a write always succeeds, and a ' +
    'cas writes only if the key holds `from`.',
});

export const successRow = (name: string, value: Plain, operation: KvOperation, after: Plain, expected: string): Row =>
  specRow({
    name,
    value,
    operation,
    after,
    isCorrect: (actual) => (operation.type === 'read' ? isReadOf(value)(actual) : isType(expected)(actual)),
    expected,
  });
export const failedCasRow = (name: string, value: Plain, operation: KvOperation): Row =>
  specRow({ name, value, operation, after: value, isCorrect: isErrorCode(22), expected: 'error 22' });

function firstWrongCommand(actual: readonly object[], expected: readonly Command[]): number {
  const position = expected.findIndex((command, i) => stringify(actual[i]) !== stringify(command));
  return position < 0 ? expected.length : position;
}

/** Returns the path of the wrong part of a reply. `expected` describes the correct reply, and names its type. */
function wrongPartOf(reply: KvReply | undefined, expected: string): readonly string[] {
  if (!reply) return [];
  if (!expected.includes(reply.type)) return ['type'];
  return [reply.type === 'error' ? 'code' : 'value'];
}
