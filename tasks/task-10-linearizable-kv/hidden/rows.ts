import { allOf, canonicalText, isEqual, plainProblem, raftRules, results, wrong } from '#harness/suite';
import type { Check, Row } from '#harness/suite';
import type { KvOperation, KvRequest, NodeId, Plain, ProposalOutcome, RaftState } from '#tasks/task-10-linearizable-kv';
import { casOp, fromClient, leaderState, notLeader, ok, readOp, serverIds, storedValue, writeOp } from './calls.ts';
import { appends, asReply, errorReply, lastOf, noEarlyResult, wrongPartOf, type ExpectedReply } from './checks.ts';

/** When requests arrive. The server has received no message until then. */
const LATE_MS = 10_000;

interface RequestCase extends Pick<Row, 'name' | 'tags' | 'explains' | 'because'> {
  readonly state: Partial<RaftState>;
  readonly requests: readonly KvRequest[];
  readonly check: Check;
}

/** A server of three applies its committed entries, and onRequest then gets the requests. No peer ever replies. */
export const requestRow = ({ requests, ...row }: RequestCase): Row => ({
  ...row,
  servers: serverIds,
  calls: [
    { call: 'parts.machine.applyCommitted' },
    ...requests.map((request) => ({ call: 'onRequest', with: request, atMs: LATE_MS, mayWait: true as const })),
  ],
  reasons: { 'premature-reply': 'A client may get a result only after a majority has confirmed it.' },
});

/** Also the good case of tests that a store could pass by doing nothing. */
export const writeAtLeaderRow = requestRow({
  name: 'a write at the leader',
  state: leaderState,
  requests: [fromClient('C1', 4, writeOp('x', { a: [1, 2] }))],
  check: allOf(appends({ op: 'put', key: 'x', value: { a: [1, 2] }, clientId: 'C1', seq: 4 }), noEarlyResult),
  because: 'A write is appended as a put with its clientId and seq. The client gets a reply only after it is applied.',
});

/** A solution may collect requests for this long before it acts on them. */
const BATCHING_MS = 1000;

const readOfK1 = fromClient('C1', 1, readOp('k1'));

/** Fails only if the request leaves no trace: a solution may answer, propose, forward or queue it. */
const notDroppedRow: Row = {
  name: 'a read at the leader must get a reply',
  state: leaderState,
  servers: serverIds,
  calls: [
    { call: 'parts.machine.applyCommitted' },
    { call: 'onRequest', with: readOfK1, atMs: LATE_MS, thenMs: BATCHING_MS, mayWait: true },
  ],
  check: ([before, after]) =>
    after?.effects.length === 0 && isEqual(after.state, before?.state)
      ? {
          kind: 'dropped-request',
          message: 'it neither returned a reply nor proposed the request',
          wrong: wrong.missing('reply'),
        }
      : undefined,
  because: 'The client gets a reply only if onRequest returns one, or passes the request to ctx.propose.',
};

/**
 * Returns no row if step 3's `toReply` may be at fault, because it throws or returns no reply. Only a leader is asked:
 * a follower that stays silent is slow but correct, because the client times out and tries another server.
 */
export async function notDroppedRows(): Promise<readonly Row[]> {
  const attempt = ({ state = {}, servers, calls }: Pick<Row, 'state' | 'servers' | 'calls'>) =>
    results({ rule: raftRules.requests, state, calls, ...(servers && { servers }) }).catch(() => undefined);
  const converted = await attempt({
    state: { own: { request: readOfK1 } },
    calls: [{ call: 'toReply', on: 'own.request', with: ok(storedValue) }],
  });
  return (converted ? asReply(converted[0]?.result) : await attempt(notDroppedRow)) ? [notDroppedRow] : [];
}

interface ReplyCase extends Pick<Row, 'name' | 'tags' | 'because'> {
  readonly operation: KvOperation;
  readonly outcome: ProposalOutcome;
  readonly replies: ExpectedReply;
}

/** Given the outcome of the operation's command, toReply must return a reply that `replies` accepts. */
export function replyRow({ operation, outcome, replies, ...row }: ReplyCase): Row {
  return {
    ...row,
    // `toReply` takes the request as its first argument instead of the state.
    state: { own: { request: fromClient('C1', 3, operation) } },
    calls: [{ call: 'toReply', on: 'own.request', with: outcome }],
    check: (outcomes) => {
      const { result } = lastOf(outcomes);
      const actual = asReply(result);
      return actual && replies.isCorrect(actual)
        ? undefined
        : {
            kind: 'wrong-reply',
            message: `toReply returned ${canonicalText(result)}; expected ${replies.text}`,
            details: {
              hasErrorCode: typeof (result as { readonly code?: unknown } | undefined)?.code === 'number',
            },
            wrong: wrong.result(...wrongPartOf(actual, replies.text)),
          };
    },
  };
}

/** A server that doesn't lead has refused a read, a write and a cas. Each must get an error that isn't a result. */
export const notLeaderRows = (serverText: string, leaderId: NodeId | null): readonly Row[] =>
  [readOp('x'), writeOp('x', 1), casOp('x', 1, 2)].map((operation) =>
    replyRow({
      name: `a ${operation.type} at ${serverText}`,
      operation,
      outcome: notLeader(leaderId),
      replies: {
        text: 'error 11 or an indefinite error',
        isCorrect: (reply) => reply.type === 'error' && ![20, 21, 22].includes(reply.code),
      },
      because:
        'The command was not executed, so the reply must report neither success nor an error from the state machine.',
    }),
  );

interface SpecCase {
  readonly name: string;
  /** The key's value before the operation. Like `after`, it is omitted if the key does not exist. */
  readonly before?: Plain;
  readonly operation: KvOperation;
  readonly after?: Plain;
  readonly replies: ExpectedReply;
}

/** specify must return the value `after`, and a result that `replies` accepts. */
export const specRow = ({ name, before, operation, after, replies }: SpecCase): Row => ({
  name,
  state: { own: before === undefined ? {} : { value: before } },
  calls: [{ call: 'specify', on: 'own.value', with: operation }],
  check: (outcomes) => {
    const { result } = lastOf(outcomes);
    const actual = (result ?? {}) as { readonly value?: Plain; readonly result?: unknown };
    if (canonicalText(actual.value) !== canonicalText(after))
      return plainProblem(
        `afterwards the key holds ${canonicalText(actual.value)}; expected ${canonicalText(after)}`,
        wrong.result('value'),
      );
    const actualReply = asReply(actual.result);
    return actualReply && replies.isCorrect(actualReply)
      ? undefined
      : plainProblem(
          `the result is ${canonicalText(actual.result)}; expected ${replies.text}`,
          wrong.result('result', ...wrongPartOf(actualReply, replies.text)),
        );
  },
  because:
    'The specification runs one operation at a time. A read changes nothing, a write always succeeds, and a ' +
    'cas writes only if the key holds `from`.',
});

/** The key holds `value`. specify must leave it unchanged, and answer the cas with error 22. */
export const failedCasRow = (name: string, value: Plain, operation: KvOperation): Row =>
  specRow({ name, before: value, operation, after: value, replies: errorReply(22) });
