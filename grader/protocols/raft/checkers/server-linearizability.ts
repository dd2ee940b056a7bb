import { linearizability, type LinearizabilityMemory } from '../../../harness/checkers/linearizability/fold.ts';
import { isKvRequest, isResultCode, type KvReply } from '../../../harness/node/kv.ts';
import { isClient, type NodeId } from '../../../harness/node/node.ts';
import { Broken } from '../../../harness/trace/checker.ts';
import { defineChecker } from '../../../harness/trace/define-checker.ts';
import type { TraceEvent } from '../../../harness/trace/events.ts';
import { wrong } from '../../../harness/trace/wrong-fact.ts';
import type { RaftTypes } from '../trace-types.ts';

interface Memory {
  readonly history: LinearizabilityMemory;
  /** The sequence number of each client's latest operation. */
  readonly latest: Readonly<Record<NodeId, number>>;
}

export const LINEARIZABLE_REPLIES = {
  id: 'SERVER-LIN',
  name: "The servers' replies are linearizable",
  source: 'Raft §8; Herlihy & Wing 1990 §2',
} as const;

const historyChecker = linearizability();

/**
 * Checks the history that the servers see: an operation begins when its request first arrives, and ends when a server
 * sends its result. This covers requests that a scenario injects, which are in no client's history.
 */
export const serverLinearizability = defineChecker<RaftTypes, Memory>({
  ...LINEARIZABLE_REPLIES,
  initial: { history: historyChecker.start, latest: {} },
  onStep(memory, { at, event }) {
    if (event.kind !== 'message' || !isClient(event.from) || !isKvRequest(event.message)) return memory;
    const { clientId: _clientId, seq, ...message } = event.message;
    if (seq <= (memory.latest[event.from] ?? -Infinity)) return memory;
    return record(
      { ...memory, latest: { ...memory.latest, [event.from]: seq } },
      {
        kind: 'step',
        at,
        node: event.from,
        event: { kind: 'client', message },
        before: {},
        after: {},
        changed: [],
        output: [],
      },
    );
  },
  onReply(memory, effect, node, at) {
    const { to, request, reply, id } = effect;
    if (!isKvRequest(request) || request.seq !== memory.latest[to]) return memory;
    const result = reply as KvReply | null | undefined;
    if (!result || (result.type === 'error' && !isResultCode(result.code))) return memory;
    const departure = { kind: 'answer', request, reply: { type: 'ok', result }, id } as const;
    const next = record(memory, { kind: 'leave', at, node: to, departure });
    if (!(next instanceof Broken)) return next;
    // The history has the reply as the client's result, but the server is at fault.
    const { summary, nodes, got = '', expected = '', subjects } = next;
    const fact = { ...wrong.effect(effect, result.type === 'read_ok' ? 'value' : 'type'), node };
    return new Broken({ summary, nodes, got, expected, ...(subjects && { subjects }), wrong: fact });
  },
});

function record(memory: Memory, clientEvent: TraceEvent): Memory | Broken {
  const history = historyChecker.step(memory.history, clientEvent);
  return history instanceof Broken ? history : { ...memory, history };
}
