import { canonicalText } from '../../../harness/kernel/plain.ts';
import type { NodeId } from '../../../harness/node/node.ts';
import { requestKey } from '../accessors.ts';
import { Broken } from '../../../harness/trace/checker.ts';
import { ofCorrect } from '../../../harness/checkers/byzantine/correct.ts';
import { defineChecker } from '../../../harness/trace/define-checker.ts';
import { wrong } from '../../../harness/trace/wrong-fact.ts';
import type { PbftTypes } from '../trace-types.ts';

/** For each sequence number, the first request executed: its canonical text, its label and the replica. */
type CheckerState = Readonly<Record<number, { readonly request: string; readonly label: string; readonly by: NodeId }>>;

/** Checks that replicas execute the same request at each sequence number. `ofCorrect` excludes Byzantine nodes. */
export const pbftAgreement = ofCorrect(
  defineChecker<PbftTypes, CheckerState>({
    id: 'BFT-AGREE',
    name: 'Correct replicas execute the same request at each sequence number',
    source: 'Castro & Liskov 1999, §3, §4.2',
    initial: {},
    onApply(memory, { index, entry }, node) {
      const request = canonicalText([entry.client, entry.timestamp, entry.op]);
      const first = memory[index];
      if (first === undefined) return { ...memory, [index]: { request, label: requestKey(entry), by: node } };
      if (first.request === request) return memory;
      return new Broken({
        summary: `${node} executes ${requestKey(entry)} at sequence number ${index}, but ${first.by} executed ${first.label} at that sequence number`,
        got: requestKey(entry),
        expected: first.label,
        nodes: [...new Set([first.by, node])],
        wrong: { ...wrong.action('execute', { index }), node },
      });
    },
  }),
);
