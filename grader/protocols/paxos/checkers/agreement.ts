import { lookUp, withEntry, type LayeredRecord } from '../../../harness/trace/layered-record.ts';
import { canonicalText, isEqual, isRecord } from '../../../harness/kernel/plain.ts';
import { isClient, type NodeId } from '../../../harness/node/node.ts';
import { ballotText } from '../ballots.ts';
import type { AcceptorState } from '../state.ts';
import type { Plain } from '../../../harness/node/plain.ts';
import { Broken } from '../../../harness/trace/checker.ts';
import { defineChecker } from '../../../harness/trace/define-checker.ts';
import { wrong } from '../../../harness/trace/wrong-fact.ts';
import type { PaxosTypes } from '../trace-types.ts';

interface CheckerState {
  /** Number of acceptors. */
  readonly servers: number;
  /** For each ballot, its value and every acceptor that has ever accepted it. */
  readonly votes: LayeredRecord<{ readonly v: Plain; readonly by: readonly NodeId[] }>;
  /** The first value accepted by a majority under one ballot, even if since overwritten. */
  readonly chosen: { readonly v: Plain; readonly n: string } | null;
}

/**
 * Checks that at most one value is chosen and that only this value is learned. Uses the whole history, not just the
 * final disks.
 */
export const agreement = defineChecker<PaxosTypes, CheckerState>({
  id: 'AGREE',
  name: 'Only a single value is chosen, and only a chosen value is learned',
  source: 'Paxos Made Simple §2.1',
  initial: { servers: 0, votes: [], chosen: null },
  onBegin: (memory, { disks }) =>
    Object.entries(disks).reduce<CheckerState | Broken>(
      (current, [node, disk]) => (current instanceof Broken ? current : recordVote(current, node, disk)),
      { ...memory, servers: Object.keys(disks).length },
    ),
  onWritten: (memory, { node, disk }) => (isClient(node) ? memory : recordVote(memory, node, disk)),
  // Count replies too: if one write covers two acceptances, the earlier one never appears on disk.
  onReply: (memory, { request, reply }, node) =>
    request.type === 'accept' && isRecord(reply) && reply['type'] === 'accepted'
      ? recordVote(memory, node, { acceptedN: request.n, acceptedV: request.v })
      : memory,
  onDecide: (memory, { value }, node) => checkLearned(memory, node, value),
});

type Vote = Pick<AcceptorState, 'acceptedN' | 'acceptedV'>;

function recordVote(memory: CheckerState, node: NodeId, { acceptedN, acceptedV }: Vote): CheckerState | Broken {
  if (acceptedN === null) return memory;
  const key = canonicalText(acceptedN);
  const before = lookUp(memory.votes, key) ?? { v: acceptedV, by: [] };
  // Ignore a repeated vote. Also ignore a second value under one ballot, which the ONE-VALUE checker reports.
  if (before.by.includes(node) || !isEqual(before.v, acceptedV)) return memory;
  const voters = [...before.by, node].sort();
  const votes = withEntry(memory.votes, key, { v: acceptedV, by: voters });
  if (2 * voters.length <= memory.servers) return { ...memory, votes };
  const { chosen } = memory;
  if (chosen === null) return { ...memory, votes, chosen: { v: acceptedV, n: ballotText(acceptedN) } };
  if (isEqual(chosen.v, acceptedV)) return { ...memory, votes };
  return new Broken({
    summary: `two values are chosen: first ${canonicalText(chosen.v)} under ballot ${chosen.n}, then ${canonicalText(acceptedV)} under ballot ${ballotText(acceptedN)} (accepted by ${voters.join(' and ')})`,
    got: `two chosen values`,
    expected: `every ballot above ${chosen.n} proposes ${canonicalText(chosen.v)}`,
    nodes: voters,
    wrong: { ...wrong.state('acceptedV'), node },
  });
}

function checkLearned(memory: CheckerState, node: NodeId, value: Plain): CheckerState | Broken {
  const { chosen } = memory;
  if (chosen !== null && isEqual(chosen.v, value)) return memory;
  return new Broken({
    summary: `${node} learns ${canonicalText(value)}, ${chosen === null ? 'but no value is chosen yet' : `but the chosen value is ${canonicalText(chosen.v)}`}`,
    got: canonicalText(value),
    expected:
      chosen === null ? 'a value that a majority has accepted and persisted under one ballot' : canonicalText(chosen.v),
    nodes: [node],
    wrong: wrong.action('decide', value, chosen === null ? undefined : 'value'),
  });
}
