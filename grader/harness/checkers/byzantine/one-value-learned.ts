import { canonicalText, isEqual } from '../../kernel/plain.ts';
import type { Plain } from '../../node/plain.ts';
import { Broken } from '../../trace/checker.ts';
import type { ProtocolTypes } from '../../trace/typed-events.ts';
import { defineChecker } from '../../trace/define-checker.ts';
import { wrong } from '../../trace/wrong-fact.ts';

interface LearnerTypes extends ProtocolTypes {
  readonly decision: Plain;
}

interface Memory {
  readonly learned: { readonly node: string; readonly value: Plain } | null;
}

/**
 * Checks that no two learners learn different values. With a Byzantine acceptor, the votes don't determine the chosen
 * value, so agreement is checked on the learners' decisions.
 */
export const oneValueLearned = defineChecker<LearnerTypes, Memory>({
  id: 'AGREE',
  name: 'Only a single value is learned',
  source: 'Paxos Made Simple §2.1',
  initial: { learned: null },
  onDecide(memory, { value }, node) {
    const { learned } = memory;
    if (learned === null) return { learned: { node, value } };
    if (isEqual(learned.value, value)) return memory;
    return new Broken({
      summary: `${node} learns ${canonicalText(value)}, but ${learned.node} has learned ${canonicalText(learned.value)}`,
      got: `two values`,
      expected: 'the same value at every correct node',
      nodes: [learned.node, node],
      wrong: { ...wrong.action('decide', value, 'value'), node },
    });
  },
});
