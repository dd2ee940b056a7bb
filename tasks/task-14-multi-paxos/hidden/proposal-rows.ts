import { attributeToCall, ballotText, canonicalText, isEqual, multiPaxosRules } from '#harness/suite';
import { noop, plainProblem, results, roundOf, write, wrong } from '#harness/suite';
import type { CheckResult } from '#harness/suite';
import type { AcceptSlot, Ballot, Command, NodeId, ReplicaState, Slot, SlotVote } from '#tasks/task-14-multi-paxos';
import { a, accepted, acceptsOf, b, ballot1, ballot2, c, electionCalls, fiveServers } from './calls.ts';
import { heartbeats, highPromise, preparesOf, promisesForNextBatch, proposeCommand } from './calls.ts';
import { setupOf, slotVote, startBallot, startBallotAfterSlot, vote } from './calls.ts';
import type { BallotAttempt, Outcome, ReplicaRow, Sent } from './calls.ts';
import { resendsSlot1 } from './checks.ts';

const slotNotProposed = (slot: Slot): CheckResult => ({
  kind: 'slot-not-proposed',
  message: `it did not send accept requests for slot ${slot} to a majority`,
  wrong: wrong.missing('send', { type: 'accept', slot }),
});

const wrongBallot = (sent: Sent<AcceptSlot>, own: Ballot, outcomes: readonly Outcome[]): CheckResult => ({
  kind: 'wrong-ballot',
  message: `it has proposed in slot ${sent.message.slot} under ballot ${ballotText(sent.message.n)}; expected its own ballot, ${ballotText(own)}`,
  wrong: wrong.effect(sent, 'n', outcomes),
});

interface TakeoverExample extends Pick<ReplicaRow, 'name' | 'tags' | 'leaves' | 'because'> {
  readonly attempt: BallotAttempt;
  /** The votes that each peer reports in its promise. */
  readonly votes: Readonly<Record<NodeId, readonly SlotVote[]>>;
  /** The expected proposal for each slot, starting at the first open one. */
  readonly proposes: readonly Command[];
}

/**
 * A new leader must propose exactly `proposes` in the open slots. Peers accept the slots in order, so a leader may wait
 * for one slot before proposing the next.
 */
export function takeoverRow({ attempt, votes, proposes: values, ...row }: TakeoverExample): ReplicaRow {
  const { n, servers, firstOpenSlot } = attempt;
  const expected = new Map(values.map((v, i) => [firstOpenSlot + i, v]));
  const replies = [...expected].flatMap(([slot, v]) => servers.slice(1).map((from) => accepted(from, n, slot, v)));
  return {
    ...setupOf(attempt),
    ...row,
    calls: [...electionCalls(attempt, votes), ...replies],
    check: (outcomes) => {
      const sent = acceptsOf(outcomes);
      for (const [slot, v] of expected) {
        const matching = sent.filter(({ message }) => message.slot === slot);
        if (2 * (new Set(matching.map(({ to }) => to)).size + 1) <= servers.length) return slotNotProposed(slot);
        const other = matching.find(({ message }) => canonicalText(message.v) !== canonicalText(v));
        if (other)
          return {
            kind: 'wrong-proposal',
            message: `it has proposed ${canonicalText(other.message.v)} in slot ${slot}; expected ${canonicalText(v)}`,
            callNumber:
              outcomes.findIndex((outcome) => acceptsOf([outcome]).some(({ message }) => message === other.message)) +
              1,
            wrong: wrong.effect(other, 'v', outcomes),
          };
      }
      const incorrect = sent.find(({ message }) => canonicalText(message.n) !== canonicalText(n));
      if (incorrect) return wrongBallot(incorrect, n, outcomes);
      const [beyond] = sent.filter(({ message }) => !expected.has(message.slot));
      return (
        beyond &&
        plainProblem(
          `it has proposed ${canonicalText(beyond.message.v)} in slot ${beyond.message.slot}; expected no proposal in that slot`,
          wrong.effect(beyond, undefined, outcomes),
        )
      );
    },
    explains: ['slot-not-proposed', 'wrong-proposal', 'state'],
  };
}

const newCommands = [write('d', 'c4'), write('e', 'c5')];

/**
 * Like `takeoverRow`, but no peer votes, and two new commands arrive, which belong after `proposes`. A leader may wait
 * for one slot before proposing the next, so only the first proposal is required. A no-op in `proposes` marks a gap,
 * which is left to step 7.
 */
export function firstProposalsRow({ attempt, votes, proposes: values, ...row }: TakeoverExample): ReplicaRow {
  const { n, servers, firstOpenSlot } = attempt;
  const election = electionCalls(attempt, votes);
  const expected = [...values, ...newCommands];
  const isNew = (v: Command | undefined): boolean => newCommands.some((command) => isEqual(command, v));
  return {
    ...setupOf(attempt),
    ...row,
    calls: [...election, ...newCommands.map(proposeCommand)],
    check: (outcomes) => {
      // The node passes commands only to a leader.
      const sent = acceptsOf(
        outcomes[election.length - 1]?.state.role === 'leader' ? outcomes : outcomes.slice(0, election.length),
      );
      const recipients = new Set(sent.filter(({ message }) => message.slot === firstOpenSlot).map(({ to }) => to));
      for (const request of sent) {
        const { slot, v, n: ballot } = request.message;
        const required = expected[slot - firstOpenSlot];
        if (required === noop && !isNew(v)) continue;
        if (!isEqual(ballot, n)) return wrongBallot(request, n, outcomes);
        if (isEqual(v, required)) continue;
        const proposed = `it has proposed ${canonicalText(v)} in slot ${slot}`;
        if (!isNew(v))
          return {
            kind: 'wrong-proposal',
            message: `${proposed}; expected ${required ? canonicalText(required) : 'no proposal there'}`,
            wrong: wrong.effect(request, required && 'v', outcomes),
          };
        const skipsReported =
          required !== noop &&
          values.some((value) => value === required) &&
          !sent.some(({ message }) => isEqual(message.v, required));
        return {
          kind: skipsReported ? 'slot-not-proposed' : 'wrong-slot',
          message: `${proposed}; expected this new command in slot ${firstOpenSlot + expected.findIndex((value) => isEqual(value, v))}`,
          wrong: wrong.effect(request, 'slot', outcomes),
        };
      }
      const restart = preparesOf(outcomes).find(({ message }) => !isEqual(message.n, n));
      if (restart)
        return plainProblem(
          'it started another ballot; expected it to skip phase 1',
          wrong.effect(restart, undefined, outcomes),
        );
      return expected[0] === noop || 2 * (recipients.size + 1) > servers.length
        ? undefined
        : slotNotProposed(firstOpenSlot);
    },
    explains: [
      'slot-not-proposed',
      'wrong-proposal',
      ...(values.length === 0 || values.includes(noop) ? ['wrong-slot'] : []),
    ],
  };
}

/**
 * The votes that promises may report, and what the new leader must then propose. Two tests use these examples, one with
 * `firstProposalsRow` and one with `takeoverRow`.
 */
export async function takeoverRows(rowOf: (example: TakeoverExample) => ReplicaRow): Promise<readonly ReplicaRow[]> {
  const firstAttempt = await startBallot(highPromise);
  const fiveServerAttempt = await startBallot(highPromise, fiveServers);
  const withOwnVote = await startBallot({ ...highPromise, accepted: { 1: vote(ballot2, b) } });
  const threeChosen = await startBallotAfterSlot(3);
  const eightChosen = await startBallotAfterSlot(8);
  const [low, mid, top] = [roundOf(1, 'S4'), roundOf(2, 'S5'), roundOf(10, 'S5')];
  return [
    rowOf({
      name: 'S2 has accepted a value in slot 1',
      tags: ['one-reported-slot'],
      attempt: firstAttempt,
      votes: { S2: [slotVote(1, ballot1, a)] },
      proposes: [a],
      because: 'A reported value may already be chosen, so the new leader proposes it again under its own ballot.',
    }),
    rowOf({
      name: 'S2 has accepted values in slots 1 and 2',
      tags: ['two-reported-slots'],
      attempt: firstAttempt,
      votes: { S2: [slotVote(2, ballot1, b), slotVote(1, ballot1, a)] },
      proposes: [a, b],
      because: 'Each slot has its own value.',
    }),
    rowOf({
      name: 'S2 and S3 have accepted different values, S3 under the higher ballot',
      attempt: fiveServerAttempt,
      votes: { S2: [slotVote(1, low, a)], S3: [slotVote(1, mid, b)] },
      proposes: [b],
      because:
        'Use the value with the highest ballot. If "a" had been chosen, the leader of ballot 2 would have proposed "a" too.',
    }),
    rowOf({
      name: 'S2 and S3 have accepted different values, S2 under the higher ballot',
      attempt: fiveServerAttempt,
      votes: { S2: [slotVote(1, mid, b)], S3: [slotVote(1, low, a)] },
      proposes: [b],
      because: "The order of the promises doesn't matter.",
    }),
    rowOf({
      name: 'S2 reports the higher ballot in slot 1, and S3 in slot 2',
      attempt: fiveServerAttempt,
      votes: { S2: [slotVote(1, mid, a), slotVote(2, low, c)], S3: [slotVote(1, low, c), slotVote(2, mid, b)] },
      proposes: [a, b],
      because: 'Ballots are compared slot by slot.',
    }),
    rowOf({
      name: 'the promises report rounds 2 and 10 for the same slot',
      attempt: fiveServerAttempt,
      votes: { S2: [slotVote(1, mid, a)], S3: [slotVote(1, top, b)] },
      proposes: [b],
      because: 'Compare ballots numerically: 10 is higher than 2.',
    }),
    rowOf({
      name: 'the new leader has accepted a value itself, and S2 reports none',
      tags: ['own-vote'],
      attempt: withOwnVote,
      votes: {},
      proposes: [b],
      because: 'The leader is part of its own majority, so the values that it accepted count too.',
    }),
    rowOf({
      name: "the new leader's own accepted value has a higher ballot than S2's",
      tags: ['own-vote'],
      attempt: withOwnVote,
      votes: { S2: [slotVote(1, ballot1, a)] },
      proposes: [b],
      because: "The leader's own promise counts like any other.",
    }),
    rowOf({
      name: "S2's accepted value has a higher ballot than the new leader's own",
      attempt: withOwnVote,
      votes: { S2: [slotVote(1, roundOf(3, 'S3'), a)] },
      proposes: [a],
      because: "The leader's own accepted value has no priority. The value with the highest ballot wins.",
    }),
    rowOf({
      name: 'slots 1 to 3 are known to be chosen, and S2 reports slots 4 and 5',
      attempt: threeChosen,
      votes: { S2: [slotVote(4, ballot1, a), slotVote(5, ballot1, b)] },
      proposes: [a, b],
      because: 'Slots 4 and 5 are open, and their values may be chosen.',
    }),
    rowOf({
      name: 'slots 1 to 8 are known to be chosen, and S2 reports slots 9 and 10',
      attempt: eightChosen,
      votes: { S2: [slotVote(9, ballot1, a), slotVote(10, ballot1, b)] },
      proposes: [a, b],
      because: 'Slots 9 and 10 are open, so the leader must propose the reported value in each.',
    }),
  ];
}

interface ResendExample {
  readonly name: string;
  readonly attempt: BallotAttempt;
  readonly reported: SlotVote;
}

/**
 * A new leader must resend what it proposes in slot 1 after S2 has reported `reported`. A solution chooses when it
 * resends. The row allows 12 heartbeats, and is omitted unless the solution resends a client's command within 4.
 */
export async function resendRow({ name, attempt, reported }: ResendExample): Promise<ReplicaRow | undefined> {
  const rule = multiPaxosRules.holes;
  const withCommand = [...electionCalls(attempt), proposeCommand(a), ...heartbeats(4)];
  if (!resendsSlot1(await results<ReplicaState>({ ...setupOf(attempt), rule, calls: withCommand }))) return undefined;
  const election = electionCalls(attempt, { S2: [reported] });
  return {
    ...setupOf(attempt),
    name,
    calls: [...election, ...(await promisesForNextBatch(attempt, election)), ...heartbeats(12)],
    check: (outcomes) =>
      resendsSlot1(outcomes) || preparesOf(outcomes).some(({ message }) => !isEqual(message.n, attempt.n))
        ? undefined
        : plainProblem(
            'it does not resend its accept request for slot 1, although no peer has replied',
            wrong.missing('send', { type: 'accept', slot: 1 }),
          ),
    because: 'Any accept request may be lost. While slot 1 stays open, no later slot can be executed.',
  };
}

interface SkipPhase1Example {
  readonly name: string;
  readonly attempt: BallotAttempt;
  readonly votes?: Readonly<Record<NodeId, readonly SlotVote[]>>;
  /** The values of the open slots that precede the first new command. */
  readonly open?: readonly Command[];
  readonly commands: readonly Command[];
  readonly because: string;
}

/** A leader must propose each of `commands` in the next free slot under its ballot, without another prepare. */
export async function skipPhase1Row({
  name,
  attempt,
  votes = {},
  open = [],
  commands,
  because,
}: SkipPhase1Example): Promise<ReplicaRow> {
  const { n, firstOpenSlot } = attempt;
  const election = [...electionCalls(attempt, votes), ...open.map((v, i) => accepted('S2', n, firstOpenSlot + i, v))];
  const before = [...election, ...(await promisesForNextBatch(attempt, election))];
  const calls = commands.flatMap((v, i) => [proposeCommand(v), accepted('S2', n, firstOpenSlot + open.length + i, v)]);
  return {
    ...setupOf(attempt),
    name,
    calls: [...before, ...calls],
    check: (outcomes) => {
      const after = outcomes.slice(before.length);
      const [restart] = preparesOf(after);
      if (restart)
        return plainProblem(
          'it sent another prepare; expected it to skip phase 1',
          wrong.effect(restart, undefined, outcomes),
        );
      const sent = acceptsOf(after);
      for (const [i, v] of commands.entries()) {
        const matching = sent.filter(({ message }) => canonicalText(message.v) === canonicalText(v));
        const slot = firstOpenSlot + open.length + i;
        if (matching.length === 0)
          return plainProblem(
            `it sent no accept request for ${canonicalText(v)}`,
            attributeToCall(before.length + 2 * i + 1, wrong.missing('send', { type: 'accept', slot })),
          );
        const incorrect = matching.find(
          ({ message }) => message.slot !== slot || canonicalText(message.n) !== canonicalText(n),
        );
        if (incorrect)
          return plainProblem(
            `it has proposed ${canonicalText(v)} in slot ${incorrect.message.slot} under ballot ${ballotText(incorrect.message.n)}; expected slot ${slot} and ballot ${ballotText(n)}`,
            wrong.effect(incorrect, incorrect.message.slot === slot ? 'n' : 'slot', outcomes),
          );
      }
      return undefined;
    },
    because,
  };
}
