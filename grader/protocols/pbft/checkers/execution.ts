import { canonicalText } from '../../../harness/kernel/plain.ts';
import type { NodeId } from '../../../harness/node/node.ts';
import { requestKey } from '../accessors.ts';
import { Broken, type Violation } from '../../../harness/trace/checker.ts';
import { ofCorrect } from '../../../harness/checkers/byzantine/correct.ts';
import { defineChecker } from '../../../harness/trace/define-checker.ts';
import { wrong } from '../../../harness/trace/wrong-fact.ts';
import type { PbftTypes } from '../trace-types.ts';

interface CheckerState {
  /** The longest execution order so far; each correct replica must have executed a prefix of it. */
  readonly order: readonly { readonly request: string; readonly label: string; readonly by: NodeId }[];
  /** For each replica: the length of its prefix, its last sequence number, and each client's last timestamp. */
  readonly progress: Readonly<
    Record<
      NodeId,
      { readonly count: number; readonly seq: number; readonly timestamps: Readonly<Record<NodeId, number>> }
    >
  >;
}

/** Checks that correct replicas execute the same requests in sequence-number order, each at most once. */
export const execution = ofCorrect(
  defineChecker<PbftTypes, CheckerState>({
    id: 'EXECUTION',
    name: 'Requests are executed in sequence-number order, each once',
    source: 'Castro & Liskov 1999, §4.1, §4.2',
    initial: { order: [], progress: {} },
    onApply(memory, { index, entry }, node) {
      const { client, timestamp, op } = entry;
      const { count, seq, timestamps } = memory.progress[node] ?? { count: 0, seq: 0, timestamps: {} };
      const createViolation = (violation: Omit<Violation, 'nodes'>, ...nodes: readonly NodeId[]): Broken =>
        new Broken({ ...violation, nodes: [...new Set([node, ...nodes])], wrong: wrong.action('execute', { index }) });
      if (index <= seq)
        return createViolation({
          summary: `${node} executes sequence number ${index} after ${seq}`,
          got: `${index}`,
          expected: `a number above ${seq}`,
        });
      const last = timestamps[client] ?? 0;
      if (timestamp <= last)
        return createViolation({
          summary: `${node} executes ${requestKey(entry)} at sequence number ${index}, although it has already executed ${client}'s request ${last}`,
          got: `timestamp ${timestamp}`,
          expected: `only requests with a timestamp above ${last} are executed`,
        });
      const request = canonicalText([client, timestamp, op]);
      const expectedEntry = memory.order[count];
      if (expectedEntry && expectedEntry.request !== request)
        return createViolation(
          {
            summary: `${node} executes ${requestKey(entry)} at position ${count + 1} of its execution order, but ${expectedEntry.by} executed ${expectedEntry.label} at that position`,
            got: requestKey(entry),
            expected: expectedEntry.label,
          },
          expectedEntry.by,
        );
      const order = expectedEntry ? memory.order : [...memory.order, { request, label: requestKey(entry), by: node }];
      return {
        order,
        progress: {
          ...memory.progress,
          [node]: { count: count + 1, seq: index, timestamps: { ...timestamps, [client]: timestamp } },
        },
      };
    },
  }),
);
