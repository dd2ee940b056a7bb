import { lookUp, withEntry, type LayeredRecord } from '../../../harness/trace/layered-record.ts';
import { canonicalText, isEqual, isRecord } from '../../../harness/kernel/plain.ts';
import { isClient, type NodeId } from '../../../harness/node/node.ts';
import type { Accept, Prepare } from '../messages.ts';
import { ballotText, orderOf } from '../ballots.ts';
import type { Ballot } from '../state.ts';
import type { Plain } from '../../../harness/node/plain.ts';
import { Broken } from '../../../harness/trace/checker.ts';
import { defineChecker } from '../../../harness/trace/define-checker.ts';
import { wrong } from '../../../harness/trace/wrong-fact.ts';
import type { PaxosTypes } from '../trace-types.ts';

/** The vote reported in a promise; null if the acceptor had accepted nothing. */
type ReportedVote = { readonly n: Ballot; readonly v: Plain } | null;

interface CheckerState {
  /** Number of acceptors. */
  readonly servers: number;
  /**
   * For each ballot, the vote reported in each acceptor's first promise. Null once the ballot's proposal has been
   * checked.
   */
  readonly promises: LayeredRecord<Readonly<Record<NodeId, ReportedVote>> | null>;
}

/**
 * Checks P2c: for each proposal, some majority of promises either reports no vote, or has the proposed value as its
 * highest-ballot vote. Only a ballot's first proposal is checked; ONE-VALUE covers the rest.
 */
export const safeProposals = defineChecker<PaxosTypes, CheckerState>({
  id: 'P2C',
  name: 'A proposal needs promises from a majority, and a value that those promises allow',
  source: 'Paxos Made Simple §2.2 (P2c)',
  initial: { servers: 0, promises: [] },
  onBegin: (memory, { disks }) => ({ ...memory, servers: Object.keys(disks).length }),
  onSend: (memory, { message }, node) => (message.type === 'accept' ? checkProposal(memory, node, message) : memory),
  onReply: (memory, { request, reply }, node) =>
    request.type === 'prepare' && !isClient(node) ? recordPromise(memory, node, request, reply) : memory,
});

function recordPromise(memory: CheckerState, node: NodeId, { n }: Prepare, reply: unknown): CheckerState {
  if (!isRecord(reply) || reply['type'] !== 'promise') return memory;
  const key = canonicalText(n);
  const known = lookUp(memory.promises, key);
  if (known === null || node in (known ?? {})) return memory;
  const acceptedN = reply['acceptedN'] as Ballot | null | undefined;
  const reported: ReportedVote =
    acceptedN === null || acceptedN === undefined ? null : { n: acceptedN, v: reply['acceptedV'] as Plain };
  return { ...memory, promises: withEntry(memory.promises, key, { ...known, [node]: reported }) };
}

function checkProposal(memory: CheckerState, node: NodeId, accept: Accept): CheckerState | Broken {
  const key = canonicalText(accept.n);
  const promises = lookUp(memory.promises, key);
  if (promises === null) return memory;
  return (
    findViolation(memory.servers, promises ?? {}, node, accept) ?? {
      ...memory,
      promises: withEntry(memory.promises, key, null),
    }
  );
}

function findViolation(
  servers: number,
  promises: Readonly<Record<NodeId, ReportedVote>>,
  node: NodeId,
  accept: Accept,
): Broken | undefined {
  const { n, v } = accept;
  const reported = Object.entries(promises);
  const proposalText = `${node} proposes ${canonicalText(v)} under ballot ${ballotText(n)}`;
  if (2 * reported.length <= servers) {
    const promisersText =
      reported.length === 0
        ? 'no acceptor has'
        : `only ${Object.keys(promises).join(' and ')} of ${servers} acceptors ${reported.length === 1 ? 'has' : 'have'}`;
    return new Broken({
      summary: `${proposalText}, but ${promisersText} promised that ballot`,
      got: `${reported.length} of ${servers} promises for ballot ${ballotText(n)}`,
      expected: `promises from a majority: ${Math.floor(servers / 2) + 1} or more`,
      nodes: [node],
    });
  }
  if (
    isSafe(
      reported.map(([, vote]) => vote),
      v,
      servers,
    )
  )
    return undefined;
  const votes = reported.flatMap(([from, vote]) => (vote === null ? [] : [{ from, ...vote }]));
  const highest = votes.reduce((best, vote) => (orderOf(vote.n, best.n) > 0 ? vote : best));
  return new Broken({
    summary: `${proposalText}, although ${votes.map((vote) => `${vote.from} reported accepting ${canonicalText(vote.v)} under ballot ${ballotText(vote.n)}`).join(' and ')}`,
    got: canonicalText(v),
    expected: `${canonicalText(highest.v)}, the reported value with the highest ballot`,
    nodes: [node, ...reported.map(([from]) => from)],
    wrong: wrong.action('send', accept, 'v'),
  });
}

/** Whether some majority of the promises reports no vote, or has `v` as its highest-ballot vote. */
function isSafe(reported: readonly ReportedVote[], v: Plain, servers: number): boolean {
  const isMajority = (subset: readonly ReportedVote[]): boolean => 2 * subset.length > servers;
  if (isMajority(reported.filter((vote) => vote === null))) return true;
  return reported.some(
    (top) =>
      top !== null &&
      isEqual(top.v, v) &&
      isMajority(reported.filter((vote) => vote === null || orderOf(vote.n, top.n) <= 0)),
  );
}
