import type { Milliseconds, NodeId } from '../../../harness/node/node.ts';
import { Broken } from '../../../harness/trace/checker.ts';
import { defineChecker } from '../../../harness/trace/define-checker.ts';
import { wrong } from '../../../harness/trace/wrong-fact.ts';
import type { RaftTypes } from '../trace-types.ts';

/** With 151 possible timeouts, this many coincide by chance once in 10^15 times. */
const SIMULTANEOUS_TIMEOUTS = 8;

/** Checks that many servers don't time out at the same instant. Only for runs without pauses or forced timeouts. */
export const randomTimeouts = defineChecker<
  RaftTypes,
  { readonly at: Milliseconds; readonly nodes: readonly NodeId[] }
>({
  id: 'RANDOM-TIMEOUT',
  name: 'Election timeouts are random',
  source: 'Raft §5.2',
  initial: { at: 0, nodes: [] },
  onStep(latest, { node, at, event }) {
    if (event.kind !== 'timer' || event.name !== 'election') return latest;
    const nodes = [...(at === latest.at ? latest.nodes : []), node];
    if (nodes.length < SIMULTANEOUS_TIMEOUTS) return { at, nodes };
    return new Broken({
      summary: `the election timers of ${nodes.length} servers fire at the same instant, which risks a split vote`,
      got: 'the same timeout on each server',
      expected: 'a random timeout, such as the one that resetElectionTimer(ctx) sets',
      nodes,
      wrong: { ...wrong.action('timer', { name: 'election' }), node },
    });
  },
});
