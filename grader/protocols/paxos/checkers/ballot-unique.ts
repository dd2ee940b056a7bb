import { lookUp, withEntry, type LayeredRecord } from '../../../harness/trace/layered-record.ts';
import { canonicalText } from '../../../harness/kernel/plain.ts';
import type { NodeId } from '../../../harness/node/node.ts';
import { ballotText } from '../ballots.ts';
import { Broken } from '../../../harness/trace/checker.ts';
import { defineChecker } from '../../../harness/trace/define-checker.ts';
import { wrong } from '../../../harness/trace/wrong-fact.ts';
import type { PaxosTypes } from '../trace-types.ts';

interface CheckerState {
  /** Number of crashes of each proposer since its first ballot. */
  readonly crashCounts: Readonly<Record<NodeId, number>>;
  /** For each ballot, the proposer that first used it and its crash count at the time. */
  readonly firstUses: LayeredRecord<{ readonly by: NodeId; readonly crashCount: number }>;
}

/** Checks that no ballot is used by two proposers, or reused after a crash. */
export const ballotUnique = defineChecker<PaxosTypes, CheckerState>({
  id: 'BALLOT-UNIQUE',
  name: 'Each ballot is used by one proposer, once',
  source: 'Paxos Made Simple §2.2, §2.5',
  initial: { crashCounts: {}, firstUses: [] },
  onCrash: (memory, { node }) =>
    hasUsedBallot(memory, node)
      ? { ...memory, crashCounts: { ...memory.crashCounts, [node]: (memory.crashCounts[node] ?? 0) + 1 } }
      : memory,
  onSend(memory, { to, message }, node) {
    const n = message.type === 'prepare' ? message.n : undefined;
    if (n === undefined) return memory;
    const key = canonicalText(n);
    const firstUse = lookUp(memory.firstUses, key);
    const crashCount = memory.crashCounts[node] ?? 0;
    if (firstUse === undefined)
      return { ...memory, firstUses: withEntry(memory.firstUses, key, { by: node, crashCount }) };
    // A proposer sends the same prepare to every acceptor and may resend it.
    if (firstUse.by === node && firstUse.crashCount === crashCount) return memory;
    return new Broken({
      summary:
        firstUse.by === node
          ? `${node} reuses ballot ${ballotText(n)}, which it had used before its crash`
          : `${node} uses ballot ${ballotText(n)}, which ${firstUse.by} has already used`,
      got: `a second use of ballot ${ballotText(n)}`,
      expected:
        firstUse.by === node
          ? 'a new ballot after every crash: persist each ballot before sending its prepare'
          : 'ballots that are unique to each proposer',
      nodes: [...new Set([firstUse.by, node])],
      wrong: { ...wrong.effect({ to, message }, 'n'), node },
    });
  },
});

function hasUsedBallot({ firstUses }: CheckerState, node: NodeId): boolean {
  return firstUses.some((layer) => Object.values(layer).some(({ by }) => by === node));
}
