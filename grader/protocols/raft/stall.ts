import { short } from '../../harness/kernel/abridged-text.ts';
import { isClient } from '../../harness/node/node.ts';
import {
  describeReceived,
  sinceRestart,
  withoutRepeats,
  type Content,
  type FinalNode,
  type StalledRun,
  type StuckNode,
} from '../../harness/protocol/stall.ts';
import { lastIndexOf, termOf, type RaftTypes } from './trace-types.ts';
import { findStuckFact } from './stuck-fact.ts';

type Server = FinalNode<RaftTypes>;

/** The expectations that need entries to be applied. A run's final phase, which tests no field, is one of them. */
const APPLIED_FIELDS = [undefined, 'lastApplied', 'machine'];
/** The expectations that a follower can meet only after the leader has acted. */
const REPLICATED_FIELDS = [...APPLIED_FIELDS, 'log', 'commitIndex'];

/** Describes the leader if the waiting server lacks something that the leader must provide, and otherwise that server. */
export function explainRaftStall(run: StalledRun<RaftTypes>): StuckNode | undefined {
  const stuck = describeStall(run);
  return stuck && { ...stuck, wrong: findStuckFact(run) };
}

function describeStall({ waiting, field, reachable }: StalledRun<RaftTypes>): StuckNode | undefined {
  const { id, state } = waiting;
  if (isClient(id) || !('currentTerm' in state)) return undefined;
  if (field === 'votedFor' || field === 'currentTerm') return describeVoter(waiting);
  if (APPLIED_FIELDS.includes(field) && state.lastApplied < state.commitIndex)
    return { node: id, situation: [describeProgress(waiting), `It must apply entry ${state.lastApplied + 1} next.`] };
  if (state.role === 'leader') return describeLeader(waiting);
  if (state.role === 'candidate') return describeCandidate(waiting);
  if (field === 'role') return describeVoter(waiting);
  const [leader] = reachable
    .filter((server) => server.state.role === 'leader' && server.state.currentTerm >= state.currentTerm)
    .sort((a, b) => b.state.currentTerm - a.state.currentTerm);
  return leader && REPLICATED_FIELDS.includes(field) && waitsForLeader(waiting, leader, field)
    ? describeLeader(leader, waiting)
    : describeFollower(waiting);
}

function waitsForLeader({ state }: Server, { state: leader }: Server, field: string | undefined): boolean {
  const last = lastIndexOf(leader);
  if (lastIndexOf(state) < last || termOf(state, last) !== termOf(leader, last)) return true;
  return field !== 'log' && leader.commitIndex <= state.commitIndex && leader.commitIndex < last;
}

/** Mentions the disk and `lastApplied` only if they are behind. */
function describeProgress({ id, state, disk }: Server): string {
  const { role, currentTerm, commitIndex, lastApplied } = state;
  const last = lastIndexOf(state);
  const onDisk = disk && Array.isArray(disk.log) ? lastIndexOf(disk) : last;
  const values = [
    `last log index ${last}${onDisk < last ? ` (only ${onDisk} on its disk)` : ''}`,
    `commitIndex ${short(commitIndex)}`,
    ...(lastApplied < commitIndex ? [`lastApplied ${short(lastApplied)}`] : []),
  ];
  const standing = role === 'leader' ? 'the leader of' : `a ${short(role)} in`;
  return `${id}, ${standing} term ${short(currentTerm)}, has ${values.join(', ')}.`;
}

function describeLeader(leader: Server, follower?: Server): StuckNode {
  const { matchIndex, nextIndex } = leader.state;
  const matches = Object.entries(matchIndex).map(([peer, index]) => `${short(index)} for ${peer}`);
  const next = follower && nextIndex[follower.id];
  const nextText = follower && next !== undefined ? `; nextIndex is ${short(next)} for ${follower.id}` : '';
  return {
    node: leader.id,
    situation: [
      describeProgress(leader),
      ...(matches.length > 0 ? [`Its matchIndex is ${matches.join(', ')}${nextText}.`] : []),
      ...(follower ? [describeProgress(follower)] : []),
    ],
    evidence: leader.received.filter(({ from, request }) => request && from === follower?.id).slice(-1),
    reliesOnWrite: completesMajority(leader),
  };
}

/** Whether the leader's last entry is uncommitted, and has a majority only with the copy on the leader's disk. */
function completesMajority({ id, state, disk }: Server): boolean {
  const last = lastIndexOf(state);
  if (!disk || !Array.isArray(disk.log) || lastIndexOf(disk) < last) return false;
  if (state.commitIndex >= last || termOf(state, last) !== state.currentTerm) return false;
  const peers = Object.entries(state.matchIndex).filter(([peer]) => peer !== id);
  return peers.filter(([, index]) => index >= last).length === Math.ceil(peers.length / 2);
}

function describeFollower(follower: Server): StuckNode {
  const last = follower.received.findLast(({ content }) => isFromLeader(content));
  const lastText = last
    ? `The last ${short(last.content['type'])} that it received, from ${last.from}, had ${describeOffer(last.content)}.`
    : `It has received nothing from a leader${sinceRestart(follower.hasRestarted)}.`;
  return { node: follower.id, situation: [describeProgress(follower), lastText], evidence: last ? [last] : [] };
}

function isFromLeader({ type }: Content): boolean {
  return type === 'AppendEntries' || type === 'InstallSnapshot';
}

function describeOffer(message: Content): string {
  const fields = message['type'] === 'AppendEntries' ? ['prevLogIndex', 'leaderCommit'] : ['lastIncludedIndex'];
  return ['term', ...fields].map((field) => `${field} ${short(message[field])}`).join(', ');
}

function describeCandidate(candidate: Server): StuckNode {
  const { currentTerm } = candidate.state;
  const votes = withoutRepeats(
    candidate.received.flatMap(({ number, from, content, request }) => {
      const { type, term, preVote } = (request ?? {}) as Content;
      if (type !== 'RequestVote' || term !== currentTerm || preVote === true) return [];
      return [{ number, from, label: content['voteGranted'] === true ? 'a vote' : 'a refusal' }];
    }),
  );
  return {
    node: candidate.id,
    situation: [describeProgress(candidate), describeReceived(candidate, 'this election', votes)],
    evidence: votes,
  };
}

/** Describes a server whose role, term or vote is not the expected one. */
function describeVoter({ id, state, received }: Server): StuckNode {
  const { role, currentTerm, votedFor } = state;
  const terms = received.filter(({ content }) => typeof content['term'] === 'number' && content['preVote'] !== true);
  const highest = terms.reduce<(typeof terms)[number] | undefined>(
    (best, one) => (best && Number(best.content['term']) >= Number(one.content['term']) ? best : one),
    undefined,
  );
  return {
    node: id,
    situation: [
      `${id} is a ${short(role)} in term ${short(currentTerm)}, with votedFor ${short(votedFor)}.`,
      ...(highest && Number(highest.content['term']) > currentTerm
        ? [`It has received term ${short(highest.content['term'])} from ${highest.from}.`]
        : []),
    ],
    evidence: highest ? [highest] : [],
  };
}
