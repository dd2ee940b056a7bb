import { canonicalText, digest, isSignedBy, type CallOutcome } from '#harness/suite';
import type {
  NodeId,
  Plain,
  Proposal,
  Signed,
  TendermintMessage,
  TendermintVote,
  Timeout,
  ValidatorState,
} from '#tasks/task-20-tendermint';

type Message = Signed<TendermintMessage>;
type Outcome = CallOutcome<ValidatorState>;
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
export function createValidatorCheck(validator: Validator): (input: Input, outcome: Outcome) => string | undefined {
  const history: History = { ...validator, ...newHeight(1) };
  return (input, outcome) => {
    if (input.type === 'timeout' && input.height === history.height) history.timeouts.push(input);
    if ('signer' in input) history.messages.push(input);
    const problem =
      input.type === 'restart'
        ? checkResent(history, outcome)
        : (checkEffects(history, outcome) ?? checkRound(history, outcome.state) ?? findOverdueRule(history, input));
    return problem && `at height ${history.height}, ${problem}`;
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

function isBroadcast({ servers, self }: History, { effects }: Outcome, { signature }: Message): boolean {
  const isSentTo = (id: NodeId): boolean =>
    effects.some(
      (effect) => effect.kind === 'send' && effect.to === id && (effect.message as Message).signature === signature,
    );
  return servers.every((id) => id === self || isSentTo(id));
}

function checkResent(history: History, outcome: Outcome): string | undefined {
  const missing = history.messages.find(
    (message) => message.signer === history.self && !isBroadcast(history, outcome, message),
  );
  return missing && `it restarts, but does not send its ${describe(history, missing)} again`;
}

/**
 * Checks a call's messages and decision. A solution may count its own vote before sending it, so the effects are
 * checked in the order of the protocol's steps, not in the order in which they happened.
 */
function checkEffects(history: History, outcome: Outcome): string | undefined {
  const problem = checkSent(history, outcome);
  const decision = outcome.effects.find((effect) => effect.kind === 'decide');
  if (problem !== undefined || !decision) return problem;
  const { height, value } = decision.value as Pick<Proposal, 'height' | 'value'>;
  if (
    height !== history.height ||
    !history.messages.some(({ round }) => isValidWithQuorum(history, 'precommit', { value, round }))
  )
    return `it decides ${canonicalText(value)} for height ${height}, but a decision requires a valid value and a quorum of precommits in one round`;
  Object.assign(history, newHeight(height + 1));
  const { lockedValue, lockedRound, validValue, validRound } = outcome.state;
  if (lockedValue !== null || validValue !== null || lockedRound !== -1 || validRound !== -1)
    return `it begins the new height with ${canonicalText({ lockedValue, lockedRound, validValue, validRound })}; expected null values and rounds of -1`;
  return checkSent(history, outcome);
}

function checkSent(history: History, outcome: Outcome): string | undefined {
  const rankOf = ({ round, type }: Message): number => 3 * round + ['proposal', 'prevote', 'precommit'].indexOf(type);
  const sent = outcome.effects
    .flatMap((effect, position) => (effect.kind === 'send' ? [{ position, message: effect.message as Message }] : []))
    .filter(({ message }) => message.signer === history.self && message.height === history.height)
    .sort((a, b) => rankOf(a.message) - rankOf(b.message));
  for (const { position, message } of sent) {
    const earlier = ownMessage(history, message.type, message.round);
    if (earlier?.signature === message.signature) continue;
    const problem = earlier
      ? `after a ${describe(history, earlier)}`
      : (checkDelivery(history, outcome, position, message) ?? checkContent(history, message));
    if (problem !== undefined) return `it sends a ${describe(history, message)} ${problem}`;
    history.messages.push(message);
  }
  return undefined;
}

function checkDelivery(history: History, outcome: Outcome, position: number, message: Message): string | undefined {
  if (!outcome.effects.slice(0, position).some(({ kind }) => kind === 'persist'))
    return 'without first writing to disk';
  if (!isSignedBy(history.self, message)) return 'with an invalid signature';
  return isBroadcast(history, outcome, message) ? undefined : 'to only some validators';
}

function checkContent(history: History, message: Message): string | undefined {
  if (message.type === 'proposal') return checkProposal(history, message);
  if (message.type === 'prevote') return checkPrevote(history, message);
  const { round, id } = message;
  if (id === null && hasTimedOut(history, round, 'prevote', 'precommit')) return undefined;
  if (!hasQuorum(history, 'prevote', round, id)) return 'without a quorum of matching prevotes';
  const isKnown = id === null || proposalsIn(history).some(({ value }) => isValid(value) && digest(value) === id);
  return isKnown ? undefined : 'without a valid proposal';
}

function checkProposal(history: History, proposal: Proposal): string | undefined {
  if (proposerOf(history, proposal.height, proposal.round) !== history.self) return 'although it is not the proposer';
  if (proposal.validRound < history.validRound) return `instead of the valid value of round ${history.validRound}`;
  return isValid(proposal.value) && isJustified(history, proposal) ? undefined : 'that no validator can prevote';
}

function checkPrevote(history: History, { round, id }: TendermintVote): string | undefined {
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
      : 'without a timeout or a proposal to reject';
  }
  if (id === lock?.id) return undefined;
  const matching = proposals.filter(
    (proposal) => digest(proposal.value) === id && isValid(proposal.value) && isJustified(history, proposal),
  );
  if (matching.length === 0) return 'without a proposal that satisfies line 22 or 28 of Algorithm 1';
  if (!lock || !matching.every(conflictsWithLock)) return undefined;
  const isReleased = votes.some(
    (vote) =>
      vote.round > lock.round &&
      vote.round <= round &&
      vote.id !== lock.id &&
      hasQuorum(history, 'prevote', vote.round, vote.id),
  );
  return isReleased ? undefined : `although it is locked by its ${describe(history, lock)}`;
}

function checkRound(history: History, { height, round }: ValidatorState): string | undefined {
  if (height !== history.height) return `state.height is ${height}`;
  const previousRound = history.round;
  history.round = round;
  if (round < previousRound) return `it goes back from round ${previousRound} to round ${round}`;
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
    return `it begins round ${round} too early: it needs a precommit timeout, or messages of that round from more than a third of the voting power`;
  if (hasTimedOut(history, round, 'precommit'))
    return `it stays in round ${round} after the precommit timeout (Algorithm 1, line 65)`;
  const laterQuorumVote = peerMessages.find(
    (message) =>
      message.round > round && message.type !== 'proposal' && hasQuorum(history, message.type, message.round),
  );
  return (
    laterQuorumVote &&
    `it stays in round ${round}, although a quorum has voted in round ${laterQuorumVote.round} (Algorithm 1, line 55)`
  );
}

function findOverdueRule(history: History, input: Input): string | undefined {
  const { self, height, round } = history;
  const decided = proposalsIn(history).find((proposal) => isValidWithQuorum(history, 'precommit', proposal));
  if (decided)
    return `it does not decide ${canonicalText(decided.value)}, which a quorum has precommitted in round ${decided.round} (Algorithm 1, line 49)`;
  if (proposerOf(history, height, round) === self && !ownMessage(history, 'proposal', round))
    return `it does not propose in round ${round}, although it is the proposer (Algorithm 1, line 11)`;
  if (ownMessage(history, 'prevote', round)) return findOverduePrecommit(history);
  if (hasTimedOut(history, round, 'propose'))
    return `it does not prevote after the propose timeout of round ${round} (Algorithm 1, line 57)`;
  // A proposer may delay its own prevote until it receives another validator's prevote for this round.
  const isPeerPrevote = input.type === 'prevote' && input.round === round;
  const votableProposal = proposalsIn(history, round).find(
    (proposal) => (proposal.signer !== self || isPeerPrevote) && isJustified(history, proposal),
  );
  return (
    votableProposal &&
    `it does not prevote, although it has a ${describe(history, votableProposal)} (Algorithm 1, line 22 or 28)`
  );
}

function findOverduePrecommit(history: History): string | undefined {
  const { round } = history;
  const proposalWithQuorum = proposalsIn(history, round).find((proposal) =>
    isValidWithQuorum(history, 'prevote', proposal),
  );
  if (proposalWithQuorum) history.validRound = round;
  if (ownMessage(history, 'precommit', round)) return undefined;
  const prefix = `it does not precommit in round ${round}`;
  if (proposalWithQuorum)
    return `${prefix}, although a quorum has prevoted ${canonicalText(proposalWithQuorum.value)} (Algorithm 1, line 36)`;
  if (hasQuorum(history, 'prevote', round, null))
    return `${prefix}, although a quorum has prevoted nil (Algorithm 1, line 44)`;
  return hasTimedOut(history, round, 'prevote')
    ? `${prefix} after the prevote timeout (Algorithm 1, line 61)`
    : undefined;
}
