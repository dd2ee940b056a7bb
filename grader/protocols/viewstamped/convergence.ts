import type { Convergence } from '../../harness/cluster/scenario.ts';
import { describeStatus } from './presentation.ts';
import type { Replica } from './state.ts';
import { raftConvergence } from '../raft/view.ts';

/** Every replica must enter the primary's view and execute the primary's whole log. */
export const vrConvergence: Convergence<Replica> = {
  rule: { ...raftConvergence.rule, source: 'VR Revisited §4.1, §4.3, §5.2' },
  describeLag: (node, primary, states) => {
    const state = states.get(node) as Replica;
    const { view, log } = states.get(primary) as Replica;
    if (state.status !== 'normal' || state.view !== view)
      return `${node} is still ${describeStatus(state)}, while ${primary} is the primary of view ${view}`;
    if (state.executed < log.length)
      return `${node} has executed ${state.executed} of the ${log.length} operations in the log of the primary ${primary}`;
    return undefined;
  },
};
