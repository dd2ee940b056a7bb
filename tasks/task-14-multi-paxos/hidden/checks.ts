import { ballotText, canonicalText, describeDifferences, differingFieldPath } from '#harness/suite';
import { isEqual, orderOf, plainProblem, wrong } from '#harness/suite';
import type { Check, CheckResult, WrongFact } from '#harness/suite';
import type { AcceptSlot, Ballot, Command, Decide, PrepareSlots } from '#tasks/task-14-multi-paxos';
import type { PromiseSlots, ReplicaState, Slot, SlotVote } from '#tasks/task-14-multi-paxos';
import { acceptsOf, decidesOf, highBallot, slotVotesOf, type Outcome, type Sent } from './calls.ts';

export type ReplicaCheck = Check<ReplicaState>;

export const covers = (prepares: readonly PrepareSlots[], slot: Slot): boolean =>
  prepares.some(({ fromSlot, toSlot }) => fromSlot <= slot && slot <= (toSlot ?? Infinity));

/** Describes how a vote that a promise reports differs from the acceptor's vote in that slot. */
export function describeWrongVote(reported: SlotVote, votes: ReplicaState['accepted']): string {
  // The submission may report the slot as a string.
  const slot = Number.parseInt(String(reported.slot), 10);
  const vote = votes[slot];
  return vote
    ? `its promise reports a vote for slot ${slot} that differs from the accepted one:\n${describeDifferences('vote', reported, { slot, ...vote })}`
    : `its promise reports ${canonicalText(reported)}, although the server has accepted nothing in that slot`;
}

/** Checks that a promise reports every vote in the prepare's range, and nothing that wasn't accepted. */
export function checkReported(
  { result }: Outcome,
  votes: ReplicaState['accepted'],
  request: PrepareSlots,
): CheckResult {
  const reply = result as PromiseSlots | undefined;
  if (reply?.type !== 'promise') return undefined;
  if (!Array.isArray(reply.accepted))
    return plainProblem('its promise has no list of accepted values', wrong.result('accepted'));
  const reported = reply.accepted.map(canonicalText);
  const allVotes = slotVotesOf(votes);
  const missing = allVotes.find((vote) => covers([request], vote.slot) && !reported.includes(canonicalText(vote)));
  const voteTexts = new Set(allVotes.map(canonicalText));
  const invented = (reply.accepted as readonly unknown[]).findIndex((vote) => !voteTexts.has(canonicalText(vote)));
  if (invented >= 0)
    return plainProblem(
      describeWrongVote({ ...reply.accepted[invented] } as SlotVote, votes),
      wrong.result('accepted', invented),
    );
  return missing && plainProblem(`its promise omits ${canonicalText(missing)}`, wrong.result('accepted'));
}

/** If the server has voted in slot 1, the promise that the second call returns must not be empty. */
export const laterPromiseReportsVote: ReplicaCheck = ([, last]) =>
  last?.state.accepted[1] && (last.result as Partial<PromiseSlots> | undefined)?.accepted?.length === 0
    ? plainProblem(
        'it voted in slot 1 under the lower ballot, but its promise reports no vote',
        wrong.result('accepted'),
      )
    : undefined;

/** A server that has replied with an empty promise must have no vote in slot 1. */
export const keepsEmptyPromise: ReplicaCheck = (outcomes) => {
  const omitsVote = outcomes
    .flatMap(({ effects }) => effects)
    .some(
      (effect) =>
        effect.kind === 'answer' && (effect.reply as Partial<PromiseSlots> | undefined)?.accepted?.length === 0,
    );
  return omitsVote && outcomes.at(-1)?.state.accepted[1]
    ? plainProblem(
        'it voted in slot 1 under the lower ballot, but its promise reports no vote',
        wrong.state('accepted', 1),
      )
    : undefined;
};

/** Whether a server that has seen the ballot `n` still leads, or still tries to with a lower ballot. */
export const keepsLeading = ({ role, ballot }: ReplicaState, n: Ballot): boolean =>
  role === 'leader' || (role === 'candidate' && (ballot === null || orderOf(ballot, n) <= 0));

/** After the second call, the server must not lead, or campaign with a ballot below `highBallot`. */
export const yieldsToHighBallot: ReplicaCheck = ([, last]) =>
  last && keepsLeading(last.state, highBallot)
    ? plainProblem(
        `it is a ${last.state.role} with ballot ${ballotText(last.state.ballot)}; expected a follower`,
        wrong.state('role'),
      )
    : undefined;

export const isLeader: ReplicaCheck = (outcomes) =>
  outcomes.at(-1)?.state.role === 'leader'
    ? undefined
    : plainProblem(`the server's role is ${outcomes.at(-1)?.state.role}; expected leader`, wrong.state('role'));

/** The server must not end as the leader, and must have sent no accept request. */
export const isNotLeader: ReplicaCheck = (outcomes) => {
  const last = outcomes.at(-1)?.state;
  if (last?.role === 'leader')
    return {
      kind: 'acts-as-leader',
      message: `the server's role is leader, with ballot ${ballotText(last.ballot)}; expected it not to be the leader`,
      wrong: wrong.state('role'),
    };
  const [sent] = acceptsOf(outcomes);
  return (
    sent && {
      kind: 'acts-as-leader',
      message: `it sent ${sent.to} an accept request for slot ${sent.message.slot}, although it must not lead`,
      wrong: wrong.effect(sent, undefined, outcomes),
    }
  );
};

export const hasSteppedDown: ReplicaCheck = (outcomes) =>
  outcomes.at(-1)?.state.role === 'leader'
    ? {
        kind: 'still-leader',
        message: "the server's role is leader; expected it to step down",
        wrong: wrong.state('role'),
      }
    : undefined;

/** Every accept request must carry the ballot `n` and the value `v`. */
export const proposesOnly =
  (n: Ballot, v: Command): ReplicaCheck =>
  (outcomes) => {
    const incorrect = acceptsOf(outcomes).find(({ message }) => !isEqual([message.n, message.v], [n, v]));
    return (
      incorrect &&
      plainProblem(
        `it has proposed ${canonicalText(incorrect.message.v)} in slot ${incorrect.message.slot} under ballot ${ballotText(incorrect.message.n)}`,
        wrong.effect(incorrect, differingFieldPath(incorrect.message, { n, v })[0], outcomes),
      )
    );
  };

/** Under the ballot `n`, the server may propose only the value `chosen` in slot 1. */
export const keepsChosenInSlot1 =
  (n: Ballot, chosen: Command): ReplicaCheck =>
  (outcomes) => {
    const stale = acceptsOf(outcomes).find(
      ({ message }) =>
        orderOf(message.n, n) === 0 && message.slot === 1 && canonicalText(message.v) !== canonicalText(chosen),
    );
    return (
      stale &&
      plainProblem(
        `it has proposed ${canonicalText(stale.message.v)} in slot 1, where ${canonicalText(chosen)} is chosen`,
        wrong.effect(stale, 'v', outcomes),
      )
    );
  };

/** Every accept request, whether it is the first or a resent one, must have the `expected` fields. */
export const requestsOnly =
  (expected: Omit<AcceptSlot, 'type'>): ReplicaCheck =>
  (outcomes) => {
    for (const sent of acceptsOf(outcomes)) {
      const { n, slot, v } = sent.message;
      const difference = describeDifferences('request', { n, slot, v }, expected);
      if (difference !== '')
        return plainProblem(difference, wrong.effect(sent, differingFieldPath(sent.message, expected)[0], outcomes));
    }
    return undefined;
  };

/**
 * Two accept requests with the same ballot and slot must have the same value. A failure points at the field `blames`.
 */
export const proposesOneValuePerSlot =
  ({ blames }: { readonly blames: keyof AcceptSlot }): ReplicaCheck =>
  (outcomes) => {
    const sent = acceptsOf(outcomes);
    for (const request of sent) {
      const { n, slot, v } = request.message;
      const first = sent.find(({ message }) => message.slot === slot && isEqual(message.n, n))?.message.v;
      if (!isEqual(first, v))
        return plainProblem(
          `it has proposed both ${canonicalText(first)} and ${canonicalText(v)} in slot ${slot} under ballot ${ballotText(n)}`,
          wrong.effect(request, blames, outcomes),
        );
    }
    return undefined;
  };

/** Whether some peer got more than one accept request for slot 1. */
export function resendsSlot1(outcomes: readonly Outcome[]): boolean {
  const recipients = acceptsOf(outcomes).flatMap(({ to, message }) => (message.slot === 1 ? [to] : []));
  return recipients.length > new Set(recipients).size;
}

/** Finds a decide message that announces `slot` as chosen. */
export const findAnnouncement = (outcomes: readonly Outcome[], slot: Slot): Sent<Decide> | undefined =>
  decidesOf(outcomes).find(({ message }) => ('slot' in message ? message.slot === slot : message.chosenUpTo >= slot));

/** States that announcing a slot was wrong. A watermark may be due, but with a lower value. */
export const wrongAnnouncement = (sent: Sent<Decide>, outcomes?: readonly Outcome[]): WrongFact =>
  wrong.effect(sent, 'slot' in sent.message ? undefined : 'chosenUpTo', outcomes);

/** Slot 1 must be in `state.chosen` exactly if `isChosen`, and must not be announced otherwise. */
export const treatsSlot1As =
  ({ isChosen }: { readonly isChosen: boolean }): ReplicaCheck =>
  (outcomes) => {
    if (1 in (outcomes.at(-1)?.state.chosen ?? {}) !== isChosen)
      return plainProblem(
        isChosen
          ? 'it has not learned that slot 1 is chosen'
          : 'it recorded slot 1 as chosen before a majority accepted it under this ballot',
        wrong.state('chosen', 1),
      );
    const announcement = findAnnouncement(outcomes, 1);
    return announcement && !isChosen
      ? plainProblem(
          'it announced slot 1 as chosen before a majority accepted it under this ballot',
          wrongAnnouncement(announcement, outcomes),
        )
      : undefined;
  };

/** Requires the slot to be either unlearned or learned as `v`. */
export const learnsNoOtherValue =
  (slot: Slot, v: Command): ReplicaCheck =>
  (outcomes) => {
    const learnedValue = outcomes.at(-1)?.state.chosen[slot];
    return learnedValue === undefined || canonicalText(learnedValue) === canonicalText(v)
      ? undefined
      : {
          kind: 'wrong-value-learned',
          message: `it recorded ${canonicalText(learnedValue)} as chosen in slot ${slot}; the chosen value is ${canonicalText(v)}`,
          wrong: wrong.state('chosen', slot),
        };
  };

/** Requires the slot to be learned as `v`. */
export const learnsExactly =
  (slot: Slot, v: Command): ReplicaCheck =>
  (outcomes) =>
    slot in (outcomes.at(-1)?.state.chosen ?? {})
      ? learnsNoOtherValue(slot, v)(outcomes)
      : plainProblem(`it has not learned that slot ${slot} is chosen`, wrong.state('chosen', slot));

/**
 * Fails if a decide message of ballot `n` makes followers learn a value other than `v` in slot 1. A `chosenUpTo` that
 * covers slot 1 would do that, because the followers accepted `ownProposal` in ballot `n`.
 */
export const announcesOnly =
  (n: Ballot, ownProposal: Command, v: Command): ReplicaCheck =>
  (outcomes) => {
    for (const sent of decidesOf(outcomes)) {
      const { message } = sent;
      if (orderOf(message.n, n) !== 0) continue;
      if ('chosenUpTo' in message && message.chosenUpTo >= 1)
        return plainProblem(
          `it announced slot 1 as chosen under ballot ${ballotText(n)}, so followers would learn ${canonicalText(ownProposal)}; the chosen value is ${canonicalText(v)}`,
          wrongAnnouncement(sent, outcomes),
        );
      if ('slot' in message && message.slot === 1 && canonicalText(message.v) !== canonicalText(v))
        return plainProblem(
          `it announced ${canonicalText(message.v)} as chosen in slot 1; the chosen value is ${canonicalText(v)}`,
          wrong.effect(sent, 'v', outcomes),
        );
    }
    return undefined;
  };
