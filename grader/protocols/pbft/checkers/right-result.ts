import { canonicalText, isRecord } from '../../../harness/kernel/plain.ts';
import { isClient, type NodeId } from '../../../harness/node/node.ts';
import { isPbftMessage } from '../messages.ts';
import { requestKey } from '../accessors.ts';
import { Broken } from '../../../harness/trace/checker.ts';
import { ofCorrect } from '../../../harness/checkers/byzantine/correct.ts';
import { defineChecker } from '../../../harness/trace/define-checker.ts';
import type { PbftTypes } from '../trace-types.ts';

interface CheckerState {
  /** For each request, the results computed by correct replicas. */
  readonly results: Readonly<Record<string, readonly string[]>>;
  /** For each client, its pending request. */
  readonly pendingRequests: Readonly<Record<NodeId, string>>;
}

/** Checks that a client accepts only a result that a correct replica computed. */
export const rightResult = ofCorrect(
  defineChecker<PbftTypes, CheckerState>({
    id: 'BFT-RESULT',
    name: 'A client accepts only a result that a correct replica has computed',
    source: 'Castro & Liskov 1999, §4.1',
    initial: { results: {}, pendingRequests: {} },
    onApply: (memory, { entry, result }) => withResult(memory, requestKey(entry), canonicalText(result)),
    onSend: (memory, { message }, node) =>
      isClient(node) && isPbftMessage(message) && message.type === 'request'
        ? { ...memory, pendingRequests: { ...memory.pendingRequests, [node]: requestKey(message) } }
        : memory,
    // A client node completes its operation when it accepts a result.
    onClientReply(memory, { reply }, node) {
      if (!isClient(node)) return memory;
      const pending = memory.pendingRequests[node] ?? 'nothing';
      const got = canonicalText(isRecord(reply) ? reply['result'] : reply);
      const results = memory.results[pending] ?? [];
      if (results.includes(got)) return memory;
      return new Broken({
        summary: `${node} accepts ${got} as the result of ${pending}, but no correct replica has computed that result`,
        got,
        expected:
          results.length === 0
            ? 'no result yet, because no correct replica has executed the request'
            : results.join(' or '),
        nodes: [node],
      });
    },
  }),
);

function withResult(memory: CheckerState, key: string, result: string): CheckerState {
  const known = memory.results[key] ?? [];
  return known.includes(result) ? memory : { ...memory, results: { ...memory.results, [key]: [...known, result] } };
}
