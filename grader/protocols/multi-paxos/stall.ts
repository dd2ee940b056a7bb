import { isEqual } from '../../harness/kernel/plain.ts';
import { short } from '../../harness/kernel/abridged-text.ts';
import {
  describeReceived,
  labelByType,
  type Content,
  type FinalNode,
  type StalledRun,
  type StuckNode,
} from '../../harness/protocol/stall.ts';
import { wrong } from '../../harness/trace/wrong-fact.ts';
import { ballotText } from '../paxos/ballots.ts';
import { repliesTo } from '../paxos/stall.ts';
import type { MultiPaxosTypes } from './trace-types.ts';
import { leaderOf } from './view.ts';

type Replica = FinalNode<MultiPaxosTypes>;

/** Describes the first slot that the waiting replica has not executed: at the leader, if its value is unknown there too. */
export function explainMultiPaxosStall({
  waiting,
  field,
  reachable,
}: StalledRun<MultiPaxosTypes>): StuckNode | undefined {
  const { id, state } = waiting;
  if (state.role === 'candidate') {
    const needsLeader = field === undefined || field === 'lastApplied';
    return { ...describeCandidate(waiting), wrong: needsLeader ? wrong.state('role') : undefined };
  }
  if (field !== undefined && field !== 'lastApplied') return undefined;
  const slot = state.lastApplied + 1;
  if (slot in state.chosen) {
    const isApplied = waiting.emitted.some(({ effect }) => effect.kind === 'apply' && effect.index === slot);
    return {
      node: id,
      situation: [describeProgress(waiting), `It knows the value chosen in slot ${slot}.`],
      wrong: isApplied ? wrong.state('lastApplied') : wrong.missing('apply', { index: slot }),
    };
  }
  if (state.role === 'leader') return describeLeader(waiting, slot);
  const leaderId = leaderOf(new Map(reachable.map((replica) => [replica.id, replica.state])));
  const leader = reachable.find((replica) => replica.id === leaderId);
  return leader && !(slot in leader.state.chosen) && leader.state.lastApplied < slot
    ? describeLeader(leader, slot)
    : describeFollower(waiting, slot);
}

function describeProgress({ id, state: { role, ballot, lastApplied } }: Replica): string {
  const standing = role === 'follower' ? 'a follower' : `a ${short(role)} with ballot ${ballotText(ballot)}`;
  return `${id}, ${standing}, has lastApplied ${short(lastApplied)}.`;
}

function describeGap({ state }: Replica, slot: number): string {
  const later = Object.keys(state.chosen).find((other) => Number(other) > slot);
  const contrast = later === undefined ? '' : `, although it has learned one for slot ${later}`;
  return `It has not learned a chosen value for that slot${contrast}.`;
}

function describeCandidate(candidate: Replica): StuckNode {
  const replies = repliesTo(candidate, ({ type, n }) => type === 'prepare' && isEqual(n, candidate.state.ballot));
  return {
    node: candidate.id,
    situation: [describeProgress(candidate), describeReceived(candidate, 'this ballot', replies)],
    evidence: replies,
  };
}

function describeLeader(leader: Replica, slot: number): StuckNode {
  const isProposal = (message: Content): boolean =>
    message['type'] === 'accept' && message['slot'] === slot && isEqual(message['n'], leader.state.ballot);
  const replies = repliesTo(leader, isProposal);
  return {
    node: leader.id,
    situation: [
      describeProgress(leader),
      replies.length > 0
        ? describeReceived(leader, `slot ${slot} under this ballot`, replies)
        : `For slot ${slot} under this ballot, it has sent ${leader.sent.some(isProposal) ? 'an accept, but received no reply' : 'no accept'}.`,
      describeGap(leader, slot),
    ],
    wrong: leader.sent.some(isProposal) ? wrong.state('chosen', slot) : wrong.missing('send', { type: 'accept', slot }),
    awaits: leader.sent.findLast(isProposal),
    evidence: replies,
  };
}

function describeFollower(follower: Replica, slot: number): StuckNode {
  const concernsSlot = ({ slot: own, chosenUpTo, values }: Content): boolean =>
    own === slot ||
    (typeof chosenUpTo === 'number' && chosenUpTo >= slot) ||
    (Array.isArray(values) && values.some((value: Content | null) => value?.['slot'] === slot));
  const messages = labelByType(follower.received.filter(({ content }) => concernsSlot(content)));
  return {
    node: follower.id,
    situation: [
      describeProgress(follower),
      describeReceived(follower, `slot ${slot}`, messages),
      describeGap(follower, slot),
    ],
    wrong: wrong.state('chosen', slot),
    evidence: messages,
  };
}
