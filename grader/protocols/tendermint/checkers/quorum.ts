import { canonicalText } from '../../../harness/kernel/plain.ts';
import type { NodeId } from '../../../harness/node/node.ts';
import { ownMessage, type TendermintVote } from '../messages.ts';
import type { Plain } from '../../../harness/node/plain.ts';
import { idText, placeText } from '../reading.ts';
import { Broken, type Checker } from '../../../harness/trace/checker.ts';
import { electorateOf, mayBeQuorum, noElectorate, type Electorate } from './power.ts';

interface Memory extends Electorate {
  /** By kind of vote, height, round and id, the correct validators that have cast it. */
  readonly votes: Readonly<Record<string, readonly NodeId[]>>;
}

/**
 * A correct validator precommits a value only where more than two thirds may have prevoted it in that round, and decides only where so many may
 * have precommitted one value in one round. Faulty validators may have voted for anything. Its own vote counts from the moment it is signed,
 * and may leave much later.
 */
export const quorum: Checker<Memory> = {
  id: 'QUORUM',
  name: 'A value is precommitted or decided only with the votes of more than two thirds in one round',
  source: 'Buchman, Kwon & Milosevic 2018, Algorithm 1, lines 36, 49',
  ofEffects: true,
  start: { ...noElectorate, votes: {} },
  step(memory, event) {
    if (event.kind === 'begin') return { ...memory, ...electorateOf(event) };
    if (event.kind !== 'leave' || memory.faulty.includes(event.node)) return memory;
    const { node, departure } = event;
    if (departure.kind === 'decide')
      return decided(
        memory,
        node,
        departure.value as { readonly height: number; readonly value: Plain; readonly id: string },
      );
    const own = departure.kind === 'send' ? ownMessage(departure.message, node) : undefined;
    return own && own.type !== 'proposal' ? voted(memory, node, own) : memory;
  },
};

function voted(memory: Memory, node: NodeId, vote: TendermintVote): Memory | Broken {
  const known = votersFor(memory, vote);
  if (known.includes(node)) return memory;
  const prevote: TendermintVote = { ...vote, type: 'prevote' };
  if (vote.type === 'precommit' && vote.id !== null && !mayHaveCounted(memory, node, prevote)) {
    return new Broken({
      summary: `${node} precommits ${idText(vote.id)} in ${placeText(vote)}, for which too few have prevoted`,
      got: `prevotes of ${votersFor(memory, prevote).join(', ') || 'nobody'}${ofFaulty(memory)}`,
      expected: 'more than two thirds of the power, in that round',
      nodes: [node],
    });
  }
  return { ...memory, votes: { ...memory.votes, [keyOf(vote)]: [...known, node] } };
}

function decided(
  memory: Memory,
  node: NodeId,
  { height, value, id }: { readonly height: number; readonly value: Plain; readonly id: string },
): Memory | Broken {
  // Any vote for it tells of a round in which it may have been decided.
  const rounds = [
    ...new Set(
      Object.keys(memory.votes).flatMap((key) =>
        key.split('/')[1] === String(height) && key.endsWith(`/${id}`) ? [Number(key.split('/')[2])] : [],
      ),
    ),
  ];
  const precommits = rounds.map((round): TendermintVote => ({ type: 'precommit', height, round, id }));
  if (mayBeQuorum(memory, [node]) || precommits.some((vote) => mayHaveCounted(memory, node, vote))) return memory;
  const heard = precommits
    .filter((vote) => votersFor(memory, vote).length > 0)
    .map((vote) => `precommits of ${votersFor(memory, vote).join(', ')} in round ${vote.round}`);
  return new Broken({
    summary: `${node} decides ${canonicalText(value)} at height ${height}, for which too few have precommitted in any one round`,
    got: `${heard.join('; ') || 'precommits of nobody'}${ofFaulty(memory)}`,
    expected: 'more than two thirds of the power, in one round',
    nodes: [node],
  });
}

/** Whether this validator may have counted more than two thirds of such votes: its own is one of them if it may have cast it, and has cast no other. */
function mayHaveCounted(memory: Memory, node: NodeId, vote: TendermintVote): boolean {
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

function votersFor({ votes }: Memory, vote: TendermintVote): readonly NodeId[] {
  return votes[keyOf(vote)] ?? [];
}

function keyOf({ type, height, round, id }: TendermintVote): string {
  return `${type}/${height}/${round}/${id ?? 'nil'}`;
}

function ofFaulty({ faulty }: Memory): string {
  return faulty.length === 0 ? '' : `, and perhaps of ${faulty.join(', ')}`;
}
