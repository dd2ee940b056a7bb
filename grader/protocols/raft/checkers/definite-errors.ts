import { isDenial, isKvRequest, requestIdOf, type KvReply, type KvRequest } from '../../../harness/node/kv.ts';
import { isClient, type Message, type NodeId } from '../../../harness/node/node.ts';
import { Broken } from '../../../harness/trace/checker.ts';
import { defineChecker } from '../../../harness/trace/define-checker.ts';
import { wrong } from '../../../harness/trace/wrong-fact.ts';
import type { ApplyResult } from '../parts.ts';
import type { Index } from '../state.ts';
import type { RaftTypes } from '../trace-types.ts';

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
