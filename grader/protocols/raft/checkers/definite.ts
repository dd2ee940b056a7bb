import { isDenial, isKvRequest, requestIdOf, type KvReply, type KvRequest } from '../../../harness/node/kv.ts';
import { isClient, type Message, type NodeId } from '../../../harness/node/node.ts';
import { Broken, type Checker } from '../../../harness/trace/checker.ts';
import type { ApplyResult } from '../parts.ts';
import type { Index, LogEntry } from '../state.ts';
import { isLeaving } from './raft-events.ts';

/** What has become of a client's write or cas, over all its attempts. */
interface Fate {
  /** Attempts that have reached a server, and have not been denied. */
  readonly open: number;
  /** The last denial. */
  readonly denied?: { readonly node: NodeId; readonly client: NodeId; readonly code: number };
  readonly executed?: { readonly node: NodeId; readonly index: Index };
}

type Fates = Readonly<Record<string, Fate>>;

/**
 * What takes effect has come by some attempt, and that one must not be denied. Which one it was can't be told, so they are
 * only counted. A client that never believes a denial keeps its history linearizable; the next client may believe it.
 */
export const definite: Checker<Fates> = {
  id: 'DEFINITE',
  name: 'A request that gets a definite error never takes effect',
  source: 'Raft §8; Maelstrom, protocol.md',
  hears: ['step', 'leave'],
  start: {},
  step(fates, event) {
    if (event.kind === 'step') {
      const { event: heard } = event;
      return heard.kind === 'message' && isAttempt(heard.from, heard.message)
        ? withAttempt(fates, requestIdOf(heard.message))
        : fates;
    }
    if (isLeaving(event, 'reply')) {
      const { to, request, reply } = event.departure;
      const error = reply as KvReply | null;
      if (!isAttempt(to, request) || error?.type !== 'error' || !isDenial(error.code)) return fates;
      return changed(fates, requestIdOf(request), ({ open }) => ({
        open: open - 1,
        denied: { node: event.node, client: to, code: error.code },
      }));
    }
    if (!isLeaving(event, 'apply')) return fates;
    const { index, entry, result } = event.departure;
    if ((result as ApplyResult | undefined)?.ok !== true) return fates;
    const id = requestIdOf((entry as LogEntry).command);
    return fates[id]?.executed ? fates : changed(fates, id, () => ({ executed: { node: event.node, index } }));
  },
};

/** A read has no effect, and what servers hand on is their own business. */
function isAttempt(sender: NodeId, message: Message): message is KvRequest {
  return isClient(sender) && isKvRequest(message) && message.type !== 'read';
}

function withAttempt(fates: Fates, id: string): Fates {
  return { ...fates, [id]: { ...fates[id], open: (fates[id]?.open ?? 0) + 1 } };
}

function changed(fates: Fates, id: string, change: (fate: Fate) => Partial<Fate>): Fates | Broken {
  const before = fates[id];
  if (!before) return fates;
  const fate = { ...before, ...change(before) };
  const { open, denied, executed } = fate;
  if (open > 0 || !denied || !executed) return { ...fates, [id]: fate };
  return new Broken({
    summary: `${denied.node} tells ${denied.client} that its request has not happened and never will, and ${executed.node} executes it as entry ${executed.index}`,
    got: `error ${denied.code}`,
    expected: 'the result, or an indefinite error: 0 or 13',
    nodes: [...new Set([denied.node, executed.node, denied.client])],
  });
}
