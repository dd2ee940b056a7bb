import type { NodeId } from '../../../harness/node/node.ts';
import { ownMessage, type TendermintVote } from '../messages.ts';
import { idText, formatRound } from '../accessors.ts';
import { Broken } from '../../../harness/trace/checker.ts';
import { defineChecker } from '../../../harness/trace/define-checker.ts';
import { wrong } from '../../../harness/trace/wrong-fact.ts';
import { validatorSetOf, mayBeQuorum, emptyValidatorSet, type ValidatorSet } from './quorum.ts';
import type { TendermintTypes } from '../state.ts';

interface Lock {
  readonly round: number;
  readonly id: string;
}

interface CheckerState extends ValidatorSet {
  /** The latest non-nil precommit, keyed by validator and height. */
  readonly locks: Readonly<Record<string, Lock>>;
  /** The correct validators that prevoted, keyed by height, round and value id. */
  readonly prevotes: Readonly<Record<string, readonly NodeId[]>>;
}

/**
 * Checks the locking rule. After a correct validator precommits a value, it may prevote a different one only if a
 * quorum may have prevoted something other than the locked value, in the locked round or between it and the current
 * round. Faulty validators count towards any quorum.
 *
 * Both versions of the unlock rule satisfy this: the paper's requires prevotes for the new value, while older
 * Tendermint accepts any other value or nil. An unsafe mix of the two also passes; only the agreement checker over
 * three rounds, or a table test, detects it.
 */
export const lock = defineChecker<TendermintTypes, CheckerState>({
  id: 'LOCK',
  name: 'After precommitting a value, a validator prevotes another value only if a prevote quorum unlocks it',
  source: 'Buchman, Kwon & Milosevic 2018, Algorithm 1, lines 22, 28, Lemma 3',
  initial: { ...emptyValidatorSet, locks: {}, prevotes: {} },
  onBegin: (memory, begin) => ({ ...memory, ...validatorSetOf(begin) }),
  onSend(memory, send, node) {
    if (memory.faulty.includes(node)) return memory;
    const message = ownMessage(send.message, node);
    if (!message || message.type === 'proposal') return memory;
    return message.type === 'prevote' ? checkPrevote(memory, node, message) : recordPrecommit(memory, node, message);
  },
});

function recordPrecommit(memory: CheckerState, node: NodeId, { height, round, id }: TendermintVote): CheckerState {
  const key = `${node} ${height}`;
  const known = memory.locks[key];
  if (id === null || (known && known.round >= round)) return memory;
  return { ...memory, locks: { ...memory.locks, [key]: { round, id } } };
}

function checkPrevote(memory: CheckerState, node: NodeId, vote: TendermintVote): CheckerState | Broken {
  const { height, round, id } = vote;
  const key = `${height}/${round}/${id ?? 'nil'}`;
  const known = memory.prevotes[key] ?? [];
  if (known.includes(node)) return memory;
  const currentLock = memory.locks[`${node} ${height}`];
  if (
    currentLock &&
    id !== null &&
    id !== currentLock.id &&
    round > currentLock.round &&
    !mayHaveUnlocked(memory, height, currentLock, round)
  ) {
    return new Broken({
      summary: `${node} prevotes ${idText(id)} in ${formatRound(vote)}, though it has precommitted ${idText(currentLock.id)} in round ${currentLock.round}`,
      got: `no prevote quorum for anything else in round ${currentLock.round} or later`,
      expected: `a prevote for nil or ${idText(currentLock.id)}, because its precommit may have helped to decide that value`,
      nodes: [node],
      wrong: wrong.action('send', vote, 'id'),
    });
  }
  return { ...memory, prevotes: { ...memory.prevotes, [key]: [...known, node] } };
}

function mayHaveUnlocked(memory: CheckerState, height: number, currentLock: Lock, before: number): boolean {
  return Object.entries(memory.prevotes).some(([key, voters]) => {
    const [voteHeight, round, id] = key.split('/');
    return (
      Number(voteHeight) === height &&
      Number(round) >= currentLock.round &&
      Number(round) < before &&
      id !== currentLock.id &&
      mayBeQuorum(memory, voters)
    );
  });
}
