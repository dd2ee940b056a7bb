// Checks a validator in a generated row. It records the inputs that the validator gets, and works out from them what
// the validator may and must have done.

import { canonicalText, differingFieldPath, digest, isSignedBy, plainProblem, wrong } from '#harness/suite';
import type { Problem, WrongFact } from '#harness/suite';
import type { NodeId, Plain, Proposal, Signed, TendermintVote } from '#tasks/task-20-tendermint';
import type { Timeout, ValidatorState } from '#tasks/task-20-tendermint';
import type { Message } from './calls.ts';
import type { Outcome } from './checks.ts';

export type Input = Message | ({ readonly type: 'timeout' } & Timeout) | { readonly type: 'start' | 'restart' };

/** The validator under test and its cluster. */
export interface Validator {
  readonly self: NodeId;
  readonly servers: readonly NodeId[];
  readonly powers: Readonly<Record<NodeId, number>>;
}

/** What the validator knows at its current height. `messages` includes its own. */
interface History extends Validator {
  height: number;
  round: number;
  messages: Message[];
  timeouts: Timeout[];
  /** The last round in which the validator had to update its valid value (Algorithm 1, line 36). */
  validRound: number;
}

const newHeight = (height: number) => ({ height, round: 0, messages: [], timeouts: [], validRound: -1 });

export const proposerOf = ({ servers }: Validator, height: number, round: number): NodeId =>
  servers[(height - 1 + round) % servers.length] as NodeId;

const isValid = (value: Plain): boolean => typeof value === 'string' && !value.startsWith('invalid');

/** Whether the voters hold more than `thirds` / 3 of the total voting power. */
export function exceedsThirds({ servers, powers }: Validator, voters: readonly NodeId[], thirds: 1 | 2): boolean {
  const powerOf = (ids: readonly NodeId[]): number => ids.reduce((sum, id) => sum + (powers[id] ?? 0), 0);
  return 3 * powerOf([...new Set(voters)]) > thirds * powerOf(servers);
}

/**
 * Returns a check to run after each input, in order. Every action of the validator must be allowed by a rule, and the
 * validator must have applied every rule whose conditions hold. The check accepts both versions of the locking rule,
 * and both thresholds for skipping rounds.
 */
export function createValidatorCheck(validator: Validator): (input: Input, outcome: Outcome) => Problem | undefined {
  const history: History = { ...validator, ...newHeight(1) };
  return (input, outcome) => {
    if (input.type === 'timeout' && input.height === history.height) history.timeouts.push(input);
    if ('signer' in input) history.messages.push(input);
    const problem =
      input.type === 'restart'
        ? checkResent(history, outcome)
        : (checkEffects(history, outcome) ?? checkRound(history, outcome.state) ?? findOverdueRule(history, input));
    return problem && { ...problem, message: `at height ${history.height}, ${problem.message}` };
  };
}

/** Whether a quorum has cast this type of vote for `id` in `round`. If `id` is omitted, votes for any value count. */
function hasQuorum(history: History, type: TendermintVote['type'], round: number, id?: string | null): boolean {
  const votes = history.messages.filter(
    (vote) => vote.type === type && vote.round === round && (id === undefined || vote.id === id),
  );
  return exceedsThirds(
    history,
    votes.map(({ signer }) => signer),
    2,
  );
}

const proposalsIn = (history: History, round?: number): readonly Signed<Proposal>[] =>
  history.messages
    .filter((message) => message.type === 'proposal')
    .filter(
      (proposal) =>
        proposal.round === (round ?? proposal.round) &&
        proposal.signer === proposerOf(history, proposal.height, proposal.round),
    );

const ownMessage = ({ messages, self }: History, type: Message['type'], round: number): Message | undefined =>
  messages.find((message) => message.signer === self && message.type === type && message.round === round);

const hasTimedOut = ({ timeouts }: History, round: number, ...steps: readonly Timeout['step'][]): boolean =>
  timeouts.some((timeout) => timeout.round === round && steps.includes(timeout.step));

const isJustified = (history: History, { value, round, validRound }: Proposal): boolean =>
  validRound === -1 || (validRound < round && hasQuorum(history, 'prevote', validRound, digest(value)));

const isValidWithQuorum = (
  history: History,
  type: TendermintVote['type'],
  { value, round }: Pick<Proposal, 'value' | 'round'>,
): boolean => isValid(value) && hasQuorum(history, type, round, digest(value));

function describe(history: History, message: Message): string {
  if (message.type === 'proposal')
    return `proposal of ${canonicalText(message.value)} with validRound ${message.validRound} in round ${message.round}`;
  const proposal = proposalsIn(history).find(({ value }) => digest(value) === message.id);
  return `${message.type} for ${proposal ? canonicalText(proposal.value) : message.id === null ? 'nil' : canonicalText(message.id)} in round ${message.round}`;
}

/** Returns a peer to which the call did not send the message. */
function findMissedPeer({ servers, self }: History, { effects }: Outcome, { signature }: Message): NodeId | undefined {
  const isSentTo = (id: NodeId): boolean =>
    effects.some(
      (effect) => effect.kind === 'send' && effect.to === id && (effect.message as Message).signature === signature,
    );
  return servers.find((id) => id !== self && !isSentTo(id));
}

const missingMessage = ({ height }: History, type: Message['type'], round: number): WrongFact =>
  wrong.missing('send', { type, height, round });

function checkResent(history: History, outcome: Outcome): Problem | undefined {
  const missing = history.messages.find(
    (message) => message.signer === history.self && findMissedPeer(history, outcome, message) !== undefined,
  );
  return (
    missing &&
    plainProblem(
      `it restarts, but does not send its ${describe(history, missing)} again`,
      missingMessage(history, missing.type, missing.round),
    )
  );
}

/**
 * Checks a call's messages and decision. A solution may count its own vote before sending it, so the effects are
 * checked in the order of the protocol's steps, not in the order in which they happened.
 */
function checkEffects(history: History, outcome: Outcome): Problem | undefined {
  const problem = checkSent(history, outcome);
  const decision = outcome.effects.find((effect) => effect.kind === 'decide');
  if (problem !== undefined || !decision) return problem;
  const { height, value } = decision.value as Pick<Proposal, 'height' | 'value'>;
  if (
    height !== history.height ||
    !history.messages.some(({ round }) => isValidWithQuorum(history, 'precommit', { value, round }))
  )
    return plainProblem(
      `it decides ${canonicalText(value)} for height ${height}, but a decision requires a valid value and a quorum of precommits in one round`,
      wrong.action('decide', { height, value }),
    );
  Object.assign(history, newHeight(height + 1));
  const { lockedValue, lockedRound, validValue, validRound } = outcome.state;
  if (lockedValue !== null || validValue !== null || lockedRound !== -1 || validRound !== -1)
    return plainProblem(
      `it begins the new height with ${canonicalText({ lockedValue, lockedRound, validValue, validRound })}; expected null values and rounds of -1`,
      wrong.state(
        ...differingFieldPath(outcome.state, { lockedValue: null, lockedRound: -1, validValue: null, validRound: -1 }),
      ),
    );
  return checkSent(history, outcome);
}

function checkSent(history: History, outcome: Outcome): Problem | undefined {
  const rankOf = ({ round, type }: Message): number => 3 * round + ['proposal', 'prevote', 'precommit'].indexOf(type);
  const sent = outcome.effects
    .flatMap((effect, position) => (effect.kind === 'send' ? [{ position, message: effect.message as Message }] : []))
    .filter(({ message }) => message.signer === history.self && message.height === history.height)
    .sort((a, b) => rankOf(a.message) - rankOf(b.message));
  for (const { position, message } of sent) {
    const earlier = ownMessage(history, message.type, message.round);
    if (earlier?.signature === message.signature) continue;
    const problem = earlier
      ? plainProblem(`after a ${describe(history, earlier)}`, wrong.action('send', message))
      : (checkDelivery(history, outcome, position, message) ?? checkContent(history, message));
    if (problem !== undefined)
      return { ...problem, message: `it sends a ${describe(history, message)} ${problem.message}` };
    history.messages.push(message);
  }
  return undefined;
}

function checkDelivery(history: History, outcome: Outcome, position: number, message: Message): Problem | undefined {
  if (!outcome.effects.slice(0, position).some(({ kind }) => kind === 'persist'))
    return plainProblem('without first writing to disk', wrong.disk('signed'));
  if (!isSignedBy(history.self, message))
    return plainProblem('with an invalid signature', wrong.action('send', message, 'signature'));
  const { type, height, round } = message;
  const to = findMissedPeer(history, outcome, message);
  return to === undefined
    ? undefined
    : plainProblem('to only some validators', wrong.missing('send', { type, height, round, to }));
}

function checkContent(history: History, message: Message): Problem | undefined {
  if (message.type === 'proposal') return checkProposal(history, message);
  if (message.type === 'prevote') return checkPrevote(history, message);
  const { round, id } = message;
  if (id === null && hasTimedOut(history, round, 'prevote', 'precommit')) return undefined;
  if (!hasQuorum(history, 'prevote', round, id))
    return plainProblem('without a quorum of matching prevotes', wrong.action('send', message));
  const isKnown = id === null || proposalsIn(history).some(({ value }) => isValid(value) && digest(value) === id);
  return isKnown ? undefined : plainProblem('without a valid proposal', wrong.action('send', message));
}

function checkProposal(history: History, proposal: Proposal): Problem | undefined {
  if (proposerOf(history, proposal.height, proposal.round) !== history.self)
    return plainProblem('although it is not the proposer', wrong.action('send', proposal));
  if (proposal.validRound < history.validRound)
    return plainProblem(
      `instead of the valid value of round ${history.validRound}`,
      wrong.action('send', proposal, 'validRound'),
    );
  return isValid(proposal.value) && isJustified(history, proposal)
    ? undefined
    : plainProblem(
        'that no validator can prevote',
        wrong.action('send', proposal, isValid(proposal.value) ? 'validRound' : 'value'),
      );
}

function checkPrevote(history: History, prevote: TendermintVote): Problem | undefined {
  const { round, id } = prevote;
  const votes = history.messages.filter((message) => message.type !== 'proposal');
  const lock = votes.findLast((vote) => vote.signer === history.self && vote.type === 'precommit' && vote.id !== null);
  const conflictsWithLock = ({ value, validRound }: Proposal): boolean =>
    lock !== undefined && lock.round > validRound && lock.id !== digest(value);
  const proposals = proposalsIn(history, round);
  if (id === null) {
    const mayReject = proposals.some(
      (proposal) => !isValid(proposal.value) || proposal.validRound >= round || conflictsWithLock(proposal),
    );
    return mayReject || hasTimedOut(history, round, 'propose', 'prevote', 'precommit')
      ? undefined
      : plainProblem('without a timeout or a proposal to reject', wrong.action('send', prevote));
  }
  if (id === lock?.id) return undefined;
  const matching = proposals.filter(
    (proposal) => digest(proposal.value) === id && isValid(proposal.value) && isJustified(history, proposal),
  );
  if (matching.length === 0)
    return plainProblem(
      'without a proposal that satisfies line 22 or 28 of Algorithm 1',
      wrong.action('send', prevote),
    );
  if (!lock || !matching.every(conflictsWithLock)) return undefined;
  const isReleased = votes.some(
    (vote) =>
      vote.round > lock.round &&
      vote.round <= round &&
      vote.id !== lock.id &&
      hasQuorum(history, 'prevote', vote.round, vote.id),
  );
  return isReleased
    ? undefined
    : plainProblem(`although it is locked by its ${describe(history, lock)}`, wrong.action('send', prevote, 'id'));
}

function checkRound(history: History, { height, round }: ValidatorState): Problem | undefined {
  if (height !== history.height) return plainProblem(`state.height is ${height}`, wrong.state('height'));
  const previousRound = history.round;
  history.round = round;
  if (round < previousRound)
    return plainProblem(`it goes back from round ${previousRound} to round ${round}`, wrong.state('round'));
  const peerMessages = history.messages.filter((message) => message.round >= round && message.signer !== history.self);
  if (
    round > previousRound &&
    !hasTimedOut(history, round - 1, 'precommit') &&
    !exceedsThirds(
      history,
      peerMessages.map(({ signer }) => signer),
      1,
    )
  )
    return plainProblem(
      `it begins round ${round} too early: it needs a precommit timeout, or messages of that round from more than a third of the voting power`,
      wrong.state('round'),
    );
  if (hasTimedOut(history, round, 'precommit'))
    return plainProblem(
      `it stays in round ${round} after the precommit timeout (Algorithm 1, line 65)`,
      wrong.state('round'),
    );
  const laterQuorumVote = peerMessages.find(
    (message) =>
      message.round > round && message.type !== 'proposal' && hasQuorum(history, message.type, message.round),
  );
  return (
    laterQuorumVote &&
    plainProblem(
      `it stays in round ${round}, although a quorum has voted in round ${laterQuorumVote.round} (Algorithm 1, line 55)`,
      wrong.state('round'),
    )
  );
}

function findOverdueRule(history: History, input: Input): Problem | undefined {
  const { self, height, round } = history;
  const decided = proposalsIn(history).find((proposal) => isValidWithQuorum(history, 'precommit', proposal));
  if (decided)
    return plainProblem(
      `it does not decide ${canonicalText(decided.value)}, which a quorum has precommitted in round ${decided.round} (Algorithm 1, line 49)`,
      wrong.missing('decide', { height }),
    );
  if (proposerOf(history, height, round) === self && !ownMessage(history, 'proposal', round))
    return plainProblem(
      `it does not propose in round ${round}, although it is the proposer (Algorithm 1, line 11)`,
      missingMessage(history, 'proposal', round),
    );
  if (ownMessage(history, 'prevote', round)) return findOverduePrecommit(history);
  if (hasTimedOut(history, round, 'propose'))
    return plainProblem(
      `it does not prevote after the propose timeout of round ${round} (Algorithm 1, line 57)`,
      missingMessage(history, 'prevote', round),
    );
  // A proposer may delay its own prevote until it receives another validator's prevote for this round.
  const isPeerPrevote = input.type === 'prevote' && input.round === round;
  const votableProposal = proposalsIn(history, round).find(
    (proposal) => (proposal.signer !== self || isPeerPrevote) && isJustified(history, proposal),
  );
  return (
    votableProposal &&
    plainProblem(
      `it does not prevote, although it has a ${describe(history, votableProposal)} (Algorithm 1, line 22 or 28)`,
      missingMessage(history, 'prevote', round),
    )
  );
}

function findOverduePrecommit(history: History): Problem | undefined {
  const { round } = history;
  const proposalWithQuorum = proposalsIn(history, round).find((proposal) =>
    isValidWithQuorum(history, 'prevote', proposal),
  );
  if (proposalWithQuorum) history.validRound = round;
  if (ownMessage(history, 'precommit', round)) return undefined;
  const prefix = `it does not precommit in round ${round}`;
  const fact = missingMessage(history, 'precommit', round);
  if (proposalWithQuorum)
    return plainProblem(
      `${prefix}, although a quorum has prevoted ${canonicalText(proposalWithQuorum.value)} (Algorithm 1, line 36)`,
      fact,
    );
  if (hasQuorum(history, 'prevote', round, null))
    return plainProblem(`${prefix}, although a quorum has prevoted nil (Algorithm 1, line 44)`, fact);
  return hasTimedOut(history, round, 'prevote')
    ? plainProblem(`${prefix} after the prevote timeout (Algorithm 1, line 61)`, fact)
    : undefined;
}
