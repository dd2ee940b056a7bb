import {
  isKvRequest,
  requestIdOf,
  isDenial,
  type KvOutcome,
  type KvReply,
  type KvRequest,
} from '../../../harness/node/kv.ts';
import { isClient, type NodeId, type Message } from '../../../harness/node/node.ts';
import { Broken } from '../../../harness/trace/checker.ts';
import { defineChecker } from '../../../harness/trace/define-checker.ts';
import { wrong } from '../../../harness/trace/wrong-fact.ts';
import type { ApplyResult } from '../parts.ts';
import type { Index } from '../state.ts';
import type { RaftTypes } from '../trace-types.ts';

interface Operation {
  readonly client: NodeId;
  /** The ids of the writes and cas requests that the client sent for it. */
  readonly requests: readonly string[];
  readonly hasSuccessReply?: true;
  readonly hasFailed?: true;
  readonly executed?: { readonly node: NodeId; readonly index: Index };
}

type Operations = readonly Operation[];

/**
 * Checks a client's report against its replies and the log. Unlike linearizability, this needs no read, so shrinking
 * can't turn a client's bug into a server's stale read.
 */
export const clientOutcomes = defineChecker<RaftTypes, Operations>({
  id: 'OUTCOME',
  name: 'A client reports only what it knows',
  source: 'Raft §8; Herlihy & Wing 1990 §2',
  initial: [],
  onStep(operations, { node, event }) {
    if (!isClient(node)) return operations;
    if (event.kind === 'client') return [...operations, { client: node, requests: [] }];
    return event.kind === 'reply' && isSuccess(event.reply)
      ? updateLatest(operations, ofClient(node), () => ({ hasSuccessReply: true }))
      : operations;
  },
  onSend: (operations, { message }, node) =>
    isKvRequest(message) && message.type !== 'read'
      ? updateLatest(operations, ofClient(node), ({ requests }) => ({
          requests: [...new Set([...requests, requestIdOf(message)])],
        }))
      : operations,
  onApply(operations, { index, entry, result }, node) {
    if ((result as ApplyResult | undefined)?.ok !== true || entry.command.op === 'get') return operations;
    // A client may reuse the id of a request that definitely failed, so the id belongs to its latest operation.
    const id = requestIdOf(entry.command);
    return updateLatest(
      operations,
      ({ requests }) => requests.includes(id),
      ({ executed = { node, index } }) => ({ executed }),
    );
  },
  onClientReply(operations, { reply }, node) {
    if (!isClient(node)) return operations;
    const outcome = reply as KvOutcome | null | undefined;
    if (outcome?.type === 'fail') return updateLatest(operations, ofClient(node), () => ({ hasFailed: true }));
    if (outcome?.type !== 'ok' || !isSuccess(outcome.result) || operations.findLast(ofClient(node))?.hasSuccessReply)
      return operations;
    return new Broken({
      summary: `${node} reports that its operation succeeded, but no server has told it so`,
      got: 'ok',
      expected: 'a retry, or a report that the outcome is unknown',
      nodes: [node],
      wrong: wrong.action('reply', { type: 'ok' }, 'type'),
    });
  },
});

const ofClient =
  (node: NodeId) =>
  ({ client }: Operation): boolean =>
    client === node;

const isSuccess = (reply: unknown): boolean => ((reply as KvReply | null | undefined)?.type ?? 'error') !== 'error';

function updateLatest(
  operations: Operations,
  matches: (operation: Operation) => boolean,
  change: (operation: Operation) => Partial<Operation>,
): Operations | Broken {
  const at = operations.findLastIndex(matches);
  const before = operations[at];
  if (!before) return operations;
  const operation = { ...before, ...change(before) };
  const { client, hasFailed, executed } = operation;
  if (!hasFailed || !executed) return operations.with(at, operation);
  return new Broken({
    summary: `${client} reports that its operation failed, but ${executed.node} executes it as entry ${executed.index}`,
    got: 'fail',
    expected: 'the result, or a report that the outcome is unknown',
    nodes: [client, executed.node],
    wrong: wrong.action('reply', { type: 'fail' }, 'type'),
  });
}

/** The status of a client's write or cas across all its attempts. */
interface RequestStatus {
  /** Number of attempts that reached a server and got no definite error. */
  readonly open: number;
  /** The last definite error. */
  readonly denied?: { readonly node: NodeId; readonly client: NodeId; readonly code: number };
  readonly executed?: { readonly node: NodeId; readonly index: Index };
}

type StatusByRequest = Readonly<Record<string, RequestStatus>>;

/**
 * Checks that an executed request has at least one attempt that got no definite error (one that guarantees no effect).
 * The trace does not show which attempt was executed, so attempts are only counted. The linearizability check misses
 * this bug if the client retries after every error.
 */
export const definiteErrors = defineChecker<RaftTypes, StatusByRequest>({
  id: 'DEFINITE',
  name: 'A request that gets a definite error never takes effect',
  source: 'Raft §8; Maelstrom, protocol.md',
  initial: {},
  onStep: (statuses, { event }) =>
    event.kind === 'message' && isAttempt(event.from, event.message)
      ? withAttempt(statuses, requestIdOf(event.message))
      : statuses,
  onReply(statuses, { to, request, reply }, node) {
    const error = reply as KvReply | null;
    if (!isAttempt(to, request) || error?.type !== 'error' || !isDenial(error.code)) return statuses;
    return updateAndCheck(statuses, requestIdOf(request), ({ open }) => ({
      open: open - 1,
      denied: { node, client: to, code: error.code },
    }));
  },
  onApply(statuses, { index, entry, result }, node) {
    if ((result as ApplyResult | undefined)?.ok !== true) return statuses;
    const id = requestIdOf(entry.command);
    return statuses[id]?.executed ? statuses : updateAndCheck(statuses, id, () => ({ executed: { node, index } }));
  },
});

/** Whether the message is a write or cas sent directly by a client, as opposed to forwarded by a server. */
function isAttempt(sender: NodeId, message: Message): message is KvRequest {
  return isClient(sender) && isKvRequest(message) && message.type !== 'read';
}

function withAttempt(statuses: StatusByRequest, id: string): StatusByRequest {
  return { ...statuses, [id]: { ...statuses[id], open: (statuses[id]?.open ?? 0) + 1 } };
}

function updateAndCheck(
  statuses: StatusByRequest,
  id: string,
  change: (status: RequestStatus) => Partial<RequestStatus>,
): StatusByRequest | Broken {
  const before = statuses[id];
  if (!before) return statuses;
  const status = { ...before, ...change(before) };
  const { open, denied, executed } = status;
  if (open > 0 || !denied || !executed) return { ...statuses, [id]: status };
  return new Broken({
    summary: `${denied.node} tells ${denied.client} that its request definitely failed, but ${executed.node} executes that request as entry ${executed.index}`,
    got: `error ${denied.code}`,
    expected: 'the result, or an indefinite error: 0 or 13',
    nodes: [...new Set([denied.node, executed.node, denied.client])],
    wrong: wrong.action('reply', { type: 'error', code: denied.code }, 'code'),
  });
}
