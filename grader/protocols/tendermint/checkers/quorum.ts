import { isRecord, canonicalText } from '../../../harness/kernel/plain.ts';
import type { NodeId } from '../../../harness/node/node.ts';
import { Broken } from '../../../harness/trace/checker.ts';
import { defineChecker } from '../../../harness/trace/define-checker.ts';
import type { BeginEvent } from '../../../harness/trace/typed-events.ts';
import { isQuorum, powerOf, idText, formatRound } from '../accessors.ts';
import { ownMessage, type TendermintVote } from '../messages.ts';
import type { TendermintTypes, Decision } from '../state.ts';

/** Each validator's voting power, and which validators are faulty. */
export interface ValidatorSet {
  readonly powers: Readonly<Record<NodeId, number>>;
  readonly faulty: readonly NodeId[];
}

export const emptyValidatorSet: ValidatorSet = { powers: {}, faulty: [] };

export function validatorSetOf({ states, adversaries = {} }: BeginEvent): ValidatorSet {
  const config = Object.values(states)
    .map((state) => state['config'])
    .find(isRecord);
  return { powers: (config?.['powers'] ?? {}) as ValidatorSet['powers'], faulty: Object.keys(adversaries) };
}

/** Whether the correct `voters` and all faulty validators together hold more than two thirds of the power. */
export function mayBeQuorum({ powers, faulty }: ValidatorSet, voters: readonly NodeId[]): boolean {
  return isQuorum(powerOf(powers, [...voters, ...faulty]), powerOf(powers, Object.keys(powers)));
}

interface CheckerState extends ValidatorSet {
  /** The correct validators that cast each vote, keyed by type, height, round and value id. */
  readonly votes: Readonly<Record<string, readonly NodeId[]>>;
}

/**
 * Checks that a correct validator precommits a value only if a quorum may have prevoted it in that round, and decides
 * it only if a quorum may have precommitted it in a single round. Faulty validators count towards any quorum. A
 * validator's own vote counts once signed, which can be long before it is sent.
 */
export const quorum = defineChecker<TendermintTypes, CheckerState>({
  id: 'QUORUM',
  name: 'Precommitting or deciding a value needs more than two thirds of the voting power in one round',
  source: 'Buchman, Kwon & Milosevic 2018, Algorithm 1, lines 36, 49',
  initial: { ...emptyValidatorSet, votes: {} },
  onBegin: (memory, begin) => ({ ...memory, ...validatorSetOf(begin) }),
  onDecide: (memory, { value }, node) => (memory.faulty.includes(node) ? memory : checkDecision(memory, node, value)),
  onSend(memory, send, node) {
    if (memory.faulty.includes(node)) return memory;
    const message = ownMessage(send.message, node);
    return message && message.type !== 'proposal' ? checkVote(memory, node, message) : memory;
  },
});

function checkVote(memory: CheckerState, node: NodeId, vote: TendermintVote): CheckerState | Broken {
  const voters = votersFor(memory, vote);
  if (voters.includes(node)) return memory;
  const prevote: TendermintVote = { ...vote, type: 'prevote' };
  if (vote.type === 'precommit' && vote.id !== null && !mayHaveCounted(memory, node, prevote)) {
    return new Broken({
      summary: `${node} precommits ${idText(vote.id)} in ${formatRound(vote)} without a prevote quorum for that value`,
      got: `prevotes from ${votersFor(memory, prevote).join(', ') || 'no validator'}${faultySuffix(memory)}`,
      expected: 'prevotes from more than two thirds of the voting power in that round',
      nodes: [node],
    });
  }
  return { ...memory, votes: { ...memory.votes, [keyOf(vote)]: [...voters, node] } };
}

function checkDecision(memory: CheckerState, node: NodeId, { height, value, id }: Decision): CheckerState | Broken {
  // Any round with a vote for this value could be the deciding round.
  const rounds = [
    ...new Set(
      Object.keys(memory.votes).flatMap((key) =>
        key.split('/')[1] === String(height) && key.endsWith(`/${id}`) ? [Number(key.split('/')[2])] : [],
      ),
    ),
  ];
  const precommits = rounds.map((round): TendermintVote => ({ type: 'precommit', height, round, id }));
  if (mayBeQuorum(memory, [node]) || precommits.some((vote) => mayHaveCounted(memory, node, vote))) return memory;
  const tallies = precommits
    .filter((vote) => votersFor(memory, vote).length > 0)
    .map((vote) => `precommits from ${votersFor(memory, vote).join(', ')} in round ${vote.round}`);
  return new Broken({
    summary: `${node} decides ${canonicalText(value)} at height ${height}, but no round has a precommit quorum for that value`,
    got: `${tallies.join('; ') || 'no precommits'}${faultySuffix(memory)}`,
    expected: 'precommits from more than two thirds of the voting power in one round',
    nodes: [node],
  });
}

/**
 * Whether `node` could have counted a quorum for `vote`. Includes its own unsent vote if it was entitled to cast it and
 * has sent no other.
 */
function mayHaveCounted(memory: CheckerState, node: NodeId, vote: TendermintVote): boolean {
  const voters = votersFor(memory, vote);
  if (mayBeQuorum(memory, voters)) return true;
  const { type, height, round } = vote;
  const hasVoted = Object.entries(memory.votes).some(
    ([key, others]) => key.startsWith(`${type}/${height}/${round}/`) && others.includes(node),
  );
  return (
    !hasVoted &&
    mayBeQuorum(memory, [...voters, node]) &&
    (type === 'prevote' || mayHaveCounted(memory, node, { ...vote, type: 'prevote' }))
  );
}

function votersFor({ votes }: CheckerState, vote: TendermintVote): readonly NodeId[] {
  return votes[keyOf(vote)] ?? [];
}

function keyOf({ type, height, round, id }: TendermintVote): string {
  return `${type}/${height}/${round}/${id ?? 'nil'}`;
}

function faultySuffix({ faulty }: CheckerState): string {
  return faulty.length === 0 ? '' : `, and possibly from the faulty ${faulty.join(', ')}`;
}
