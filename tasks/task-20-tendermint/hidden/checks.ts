import { attributeToCall, canonicalText, differingFieldPath, isEqual, isSignedBy, plainProblem } from '#harness/suite';
import { replicasOf, results, sentBy, tendermintRules, votesOn, wrong } from '#harness/suite';
import type { Call, CallOutcome, Check, CheckResult, Problem, WrongFact } from '#harness/suite';
import type { NodeId, Plain, Signed, TendermintMessage, ValidatorState } from '#tasks/task-20-tendermint';
import { prevotes, proposal, started, timedOut, valueOfS1, type Message } from './calls.ts';

export type Outcome = CallOutcome<ValidatorState>;
export type MessageType = TendermintMessage['type'];

type Sent = { readonly to: NodeId; readonly message: Message };

/** The validator under test, its cluster, and the calls that it gets. */
export interface RowContext {
  readonly self: NodeId;
  readonly servers: readonly NodeId[];
  readonly calls: readonly Call[];
}

/** Returns the messages of this type and round that the validator sent in its own name. */
export const sentInRound = (
  outcomes: readonly Outcome[],
  self: NodeId,
  type: MessageType,
  round: number,
): readonly Sent[] =>
  sentBy<Message>(outcomes, type).filter(({ message }) => message.round === round && message.signer === self);

export const [idOfA, idOfB, idOfC] = ['A', 'B', 'C'].map((value) => votesOn(value, 0).id) as [string, string, string];

const valueNames: Readonly<Record<string, string>> = {
  [idOfA]: 'A',
  [idOfB]: 'B',
  [idOfC]: 'C',
  [votesOn('', 0).id as string]: 'the empty string',
  [votesOn(valueOfS1, 0).id as string]: 'its own value',
};
const valueName = (id: string | null): string => (id === null ? 'nil' : (valueNames[id] ?? id));

/** Returns the distinct values that `self` voted for with this type and round. */
export const votesIn = (
  outcomes: readonly Outcome[],
  self: NodeId,
  type: MessageType,
  round: number,
): readonly string[] => [
  ...new Set(
    sentInRound(outcomes, self, type, round).map(({ message }) =>
      valueName((message as unknown as { readonly id: string | null }).id),
    ),
  ),
];

const describeVotes = (type: MessageType, votes: readonly string[], round: number): string =>
  votes.length === 0 ? `it sends no ${type} in round ${round}` : `it ${type}s ${votes.join(' and ')} in round ${round}`;

export interface ExpectedVote {
  readonly type: 'prevote' | 'precommit';
  readonly round: number;
  /** The acceptable votes: a value such as `A`, `nil`, or `none` for no vote. */
  readonly allowed: readonly string[];
}

/** Finds the first vote that is not acceptable. Without any, the vote is missing. */
function findWrongVote({ type, round, allowed }: ExpectedVote, self: NodeId, outcomes: readonly Outcome[]): WrongFact {
  const sent = sentInRound(outcomes, self, type, round);
  const nameOf = ({ message }: Sent): string => valueName((message as unknown as { readonly id: string | null }).id);
  const [first] = sent;
  if (!first) return findMissingMessage(outcomes, type, round);
  if (!allowed.includes(nameOf(first)))
    return wrong.effect(first, allowed.some((vote) => vote !== 'none') ? 'id' : undefined, outcomes);
  return wrong.effect(sent.find((one) => nameOf(one) !== nameOf(first)) ?? first, undefined, outcomes);
}

/** States that the validator's message is missing, or that it was sent without a signature. */
function findMissingMessage(outcomes: readonly Outcome[], type: MessageType, round: number): WrongFact {
  const unsigned = sentBy(outcomes).find(
    ({ message }) => differingFieldPath(message, { type, round, signer: undefined }).length === 0,
  );
  return unsigned ? wrong.effect(unsigned, 'signature', outcomes) : wrong.missing('send', { type, round });
}

/** Requires at most one vote of this type and round, with an acceptable value, signed and sent to every peer. */
export function checkVote({ type, round, allowed }: ExpectedVote, context: RowContext): Check<ValidatorState> {
  const { self } = context;
  return (outcomes) => {
    const found = votesIn(outcomes, self, type, round);
    if (found.length > 1 || !allowed.includes(found[0] ?? 'none'))
      return (
        (type === 'precommit' ? checkProposeTimeout(outcomes, round, context) : undefined) ?? {
          kind: found.length === 0 ? 'no-vote' : 'wrong-vote',
          message: `${describeVotes(type, found, round)}; expected ${allowed.map((vote) => (vote === 'none' ? `no ${type}` : `a ${type} for ${vote}`)).join(' or ')}`,
          details: {
            type,
            value: found[0],
          },
          wrong: findWrongVote({ type, round, allowed }, self, outcomes),
        }
      );
    return checkBroadcast(sentInRound(outcomes, self, type, round), context, outcomes);
  };
}

/** Requires a prevote if the round's propose timeout has fired. Without one, no precommit can follow. */
function checkProposeTimeout(
  outcomes: readonly Outcome[],
  round: number,
  { self, calls }: RowContext,
): Problem | undefined {
  const hasTimedOut = calls.some((call) => isEqual(call, timedOut('propose', round)));
  return hasTimedOut && votesIn(outcomes, self, 'prevote', round).length === 0
    ? {
        kind: 'timeout-ignored',
        message: `it sends no prevote in round ${round}, even after the propose timeout`,
        wrong: findMissingMessage(outcomes, 'prevote', round),
      }
    : undefined;
}

/** Requires that a message, if it was sent at all, is signed and goes to every peer. */
function checkBroadcast(
  sent: readonly Sent[],
  { self, servers }: RowContext,
  outcomes: readonly Outcome[],
): CheckResult {
  const { type, round } = sent[0]?.message ?? {};
  if (!type) return undefined;
  const unsigned = sent.find(({ message }) => !isSignedBy(self, message));
  if (unsigned)
    return plainProblem(
      `its ${type} has no valid signature from ${self}: ${canonicalText(unsigned.message)}`,
      wrong.effect(unsigned, 'signature', outcomes),
    );
  const missing = servers.find((id) => id !== self && !sent.some(({ to }) => to === id));
  return missing && plainProblem(`it sent ${missing} no ${type}`, wrong.missing('send', { type, round, to: missing }));
}

/**
 * A proposer may put off its prevote until another message arrives, because the others respond to its proposal. In
 * step 1, `onPrevote` may not be written yet, so a proposal is tried too.
 */
export async function prevotesForOwnProposal(): Promise<boolean> {
  for (const call of [proposal('B', 1), ...prevotes(valueOfS1, 0, 'S2')]) {
    const outcomes = await results<ValidatorState>({
      rule: tendermintRules.prevotingOnce,
      self: 'S1',
      servers: replicasOf(4),
      state: {},
      calls: [started, call],
    }).catch(() => []);
    if (isEqual(votesIn(outcomes, 'S1', 'prevote', 0), ['its own value'])) return true;
  }
  return false;
}

function describeProposal(value: Plain | undefined, validRound: number): string {
  if (value === null) return 'no proposal';
  return `${value === undefined ? 'a new value of its own' : canonicalText(value)} with validRound ${validRound}`;
}

/**
 * Requires a proposal of `value` with `validRound`. If `value` is undefined, the validator must propose a new value. If
 * `value` is null, the validator must not propose.
 */
export function checkProposed(
  round: number,
  value: Plain | undefined,
  validRound: number,
  context: RowContext,
): Check<ValidatorState> {
  const { self } = context;
  return (outcomes) => {
    const sent = sentInRound(outcomes, self, 'proposal', round);
    const first = sent[0]?.message as { readonly value: Plain; readonly validRound: number } | undefined;
    if (!first)
      return value === null
        ? undefined
        : {
            kind: 'wrong-proposal',
            message: `it proposes nothing in round ${round}; expected ${describeProposal(value, validRound)}`,
            wrong: findMissingMessage(outcomes, 'proposal', round),
          };
    const isExpectedValue =
      value === undefined
        ? typeof first.value === 'string' && first.value.startsWith(`block 1 of ${self}`)
        : first.value === value;
    const field = isExpectedValue ? 'validRound' : 'value';
    return isExpectedValue && first.validRound === validRound
      ? checkBroadcast(sent, context, outcomes)
      : {
          kind: 'wrong-proposal',
          message: `it proposes ${canonicalText(first.value)} with validRound ${first.validRound} in round ${round}; expected ${describeProposal(value, validRound)}`,
          wrong: wrong.effect(sent[0] as Sent, value === null ? undefined : field, outcomes),
        };
  };
}

const decisionsIn = (outcomes: readonly Outcome[]): readonly { readonly height: number; readonly value: Plain }[] =>
  outcomes.flatMap(({ effects }) =>
    effects.flatMap((effect) =>
      effect.kind === 'decide' ? [effect.value as { readonly height: number; readonly value: Plain }] : [],
    ),
  );

/** Finds the first decision other than `value` at height 1. */
function findWrongDecision(value: Plain, outcomes: readonly Outcome[]): WrongFact {
  const decision = decisionsIn(outcomes).find((one) => value === null || one.height !== 1 || one.value !== value);
  const index = outcomes.findIndex((outcome) => decisionsIn([outcome]).some((one) => one === decision));
  return attributeToCall(
    index,
    wrong.action('decide', decision, value !== null && decision?.height === 1 ? 'value' : undefined),
  );
}

/** Requires the validator to decide `value` at height 1, or nothing if it is null. */
export function checkDecided(value: Plain): Check<ValidatorState> {
  return (outcomes) => {
    const found = decisionsIn(outcomes);
    const isExpected =
      value === null
        ? found.length === 0
        : found.length > 0 && found.every((decision) => decision.height === 1 && decision.value === value);
    return isExpected
      ? undefined
      : found.length === 0
        ? {
            kind: 'no-decision',
            message: `it decides nothing; expected ${canonicalText(value)}`,
            wrong: wrong.missing('decide', { height: 1 }),
          }
        : {
            kind: 'wrong-decision',
            message: `it decides ${found.map((decision) => `${canonicalText(decision.value)} at height ${decision.height}`).join(' and ')}; expected ${value === null ? 'no decision' : `${canonicalText(value)} at height 1`}`,
            details: {
              value: found[0]?.value,
            },
            wrong: findWrongDecision(value, outcomes),
          };
  };
}

/** Requires the validator to be in `round` after the last call. */
export function checkInRound(round: number): Check<ValidatorState> {
  return (outcomes) => {
    const { state } = outcomes.at(-1) as Outcome;
    return state.round === round
      ? undefined
      : {
          kind: state.round < round ? 'round-too-low' : 'round-too-high',
          message: `it is in round ${state.round}; expected round ${round}`,
          wrong: wrong.state('round'),
        };
  };
}

/** Requires the validator to send its own message of this type in round 0, after a write. */
export function checkPersistedFirst(type: MessageType, self: NodeId): Check<ValidatorState> {
  return (outcomes) => {
    if (sentInRound(outcomes, self, type, 0).length === 0)
      return plainProblem(`it sends no signed ${type} in round 0`, findMissingMessage(outcomes, type, 0));
    let isWritten = false;
    for (const [i, { effects }] of outcomes.entries()) {
      for (const effect of effects) {
        if (effect.kind === 'persist') isWritten = true;
        if (
          effect.kind === 'send' &&
          effect.message.type === type &&
          (effect.message as Signed<TendermintMessage>).signer === self &&
          !isWritten
        )
          return {
            kind: 'send-before-write',
            message: `it sent its ${type} without first writing to disk`,
            details: { type },
            wrong: attributeToCall(i, wrong.disk('signed')),
          };
      }
      // A write in one call does not cover the messages of the next call.
      isWritten = false;
    }
    return undefined;
  };
}

export const lastEffectKinds = (outcomes: readonly Outcome[]): readonly string[] =>
  (outcomes.at(-1) as Outcome).effects.map(({ kind }) => kind);
