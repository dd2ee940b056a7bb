import { canonicalText } from '../../../harness/kernel/plain.ts';
import type { NodeId } from '../../../harness/node/node.ts';
import { isValidValue } from '../assemble.ts';
import { Broken } from '../../../harness/trace/checker.ts';
import { ofCorrect } from '../../../harness/checkers/byzantine/correct.ts';
import { defineChecker } from '../../../harness/trace/define-checker.ts';
import type { TendermintTypes } from '../state.ts';

/** For each height, the first value decided and the validator that decided it. */
type CheckerState = Readonly<Record<number, { readonly value: string; readonly by: NodeId }>>;

/** Checks that correct validators decide the same valid value at each height. */
export const tendermintAgreement = ofCorrect(
  defineChecker<TendermintTypes, CheckerState>({
    id: 'AGREE',
    name: 'Correct validators decide the same valid value at each height',
    source: 'Buchman, Kwon & Milosevic 2018, §2.2',
    initial: {},
    onDecide(memory, decision, node) {
      const { height, value } = decision.value;
      const valueText = canonicalText(value);
      if (!isValidValue(value)) {
        return new Broken({
          summary: `${node} decides the invalid value ${valueText} at height ${height}`,
          got: valueText,
          expected: 'a value that ctx.isValid accepts',
          nodes: [node],
        });
      }
      const first = memory[height];
      if (first === undefined) return { ...memory, [height]: { value: valueText, by: node } };
      if (first.value === valueText) return memory;
      return new Broken({
        summary: `${node} decides ${valueText} at height ${height}, but ${first.by} decided ${first.value} at that height`,
        got: valueText,
        expected: first.value,
        nodes: [...new Set([first.by, node])],
      });
    },
  }),
);
