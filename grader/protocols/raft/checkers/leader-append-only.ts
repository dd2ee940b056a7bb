import { firstDifference, lastIndexOf, type RaftTypes } from '../trace-types.ts';
import { Broken } from '../../../harness/trace/checker.ts';
import { defineChecker } from '../../../harness/trace/define-checker.ts';
import { wrongEntry } from './subjects.ts';

/** A leader never overwrites or deletes entries in its log; it only appends new entries. */
export const leaderAppendOnly = defineChecker<RaftTypes, null>({
  id: 'LAO',
  name: 'Leader Append-Only',
  statement: 'A leader never overwrites or deletes entries in its own log',
  source: 'Raft §5.3, Fig. 3',
  initial: null,
  onStep(noState, { node, before, after, changed }) {
    if (!changed.includes('log')) return noState;
    if (before.role !== 'leader' || after.role !== 'leader' || before.currentTerm !== after.currentTerm) return noState;
    const index = firstDifference(before, after);
    if (index > lastIndexOf(before)) return noState;
    return new Broken({
      summary: `${node}, leader of term ${after.currentTerm}, changed or deleted entry ${index} of its own log`,
      got: `its log now ends at ${lastIndexOf(after)}`,
      expected: `entries 1 to ${lastIndexOf(before)} unchanged`,
      offendingEntry: { node, index },
      nodes: [node],
      wrong: wrongEntry(before, index),
    });
  },
});
