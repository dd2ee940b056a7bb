import { isRecord } from '../../../harness/kernel/plain.ts';
import { errorCodes, type KvReply, type KvRequest } from '../../../harness/node/kv.ts';
import { isClient, type NodeId } from '../../../harness/node/node.ts';
import { valueText } from '../../../harness/protocol/value-text.ts';
import { Broken } from '../../../harness/trace/checker.ts';
import { defineChecker } from '../../../harness/trace/define-checker.ts';
import type { ProtocolTypes } from '../../../harness/trace/typed-events.ts';
import { LINEARIZABLE_REPLIES } from './server-linearizability.ts';

interface Memory {
  /** By key, the server that first confirmed a write. */
  readonly confirmedBy: ReadonlyMap<unknown, NodeId>;
  /** By client, the server that had confirmed its key when its read first arrived, if any. */
  readonly reads: ReadonlyMap<string, NodeId | undefined>;
}

/**
 * Checks that a read finds a key whose write was confirmed before the read arrived. It covers requests of clients that
 * are not nodes, and so have no history. Each such client must make only one request.
 */
export const confirmedWrites = defineChecker<ProtocolTypes, Memory>({
  ...LINEARIZABLE_REPLIES,
  initial: { confirmedBy: new Map(), reads: new Map() },
  onStep(memory, { event }) {
    const request: unknown = event.kind === 'client' || event.kind === 'message' ? event.message : undefined;
    if (!isDirectRequest(request) || request.type !== 'read' || memory.reads.has(request.clientId)) return memory;
    return { ...memory, reads: new Map(memory.reads).set(request.clientId, memory.confirmedBy.get(request.key)) };
  },
  onReply: checkReply,
  onClientReply: checkReply,
});

function isDirectRequest(value: unknown): value is KvRequest {
  return isRecord(value) && typeof value['clientId'] === 'string' && !isClient(value['clientId']);
}

function checkReply(
  memory: Memory,
  { request, reply }: { readonly request: unknown; readonly reply: unknown },
  node: NodeId,
): Memory | Broken {
  if (!isDirectRequest(request)) return memory;
  const { key, clientId } = request;
  const result = reply as KvReply | null | undefined;
  if (request.type === 'write' && result?.type === 'write_ok' && !memory.confirmedBy.has(key))
    return { ...memory, confirmedBy: new Map(memory.confirmedBy).set(key, node) };
  const confirmer = memory.reads.get(clientId);
  if (confirmer === undefined || result?.type !== 'error' || result.code !== errorCodes['key-does-not-exist'].code)
    return memory;
  return new Broken({
    summary: `${node} replies that the key ${valueText(key)} doesn't exist, although ${confirmer} confirmed its write before the read arrived`,
    nodes: [node],
  });
}
