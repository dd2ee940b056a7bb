import { multiPaxosRules, orderOf, plainProblem, results, roundOf, table, wrong, type Call } from '#harness/suite';
import type { ReplicaState, Vote } from '#tasks/task-14-multi-paxos';
import { a, accept, accepted, acceptsOf, b, c, commandIn, decisionsOf, deliverDecide, electionCalls } from './calls.ts';
import { fiveServers, highBallot, learn, proposeCommand, seeBallot, setupOf, slotVote } from './calls.ts';
import { startBallot, startInLargeClusters, threeServerDefaults, threeServers, vote } from './calls.ts';
import type { BallotAttempt, ReplicaRow } from './calls.ts';
import { announcesOnly, hasSteppedDown, learnsExactly, learnsNoOtherValue, treatsSlot1As } from './checks.ts';
import type { ReplicaCheck } from './checks.ts';

interface OtherVoteExample extends Pick<ReplicaRow, 'name' | 'tags' | 'because'> {
  /** The follower's vote in slot 1, for a value other than the chosen one. It must not learn that value. */
  readonly storedVote: Vote;
}

interface QuorumExample extends Pick<ReplicaRow, 'name' | 'tags' | 'because'> {
  readonly attempt: BallotAttempt;
  /** By default, S1 is elected and proposes "a" in slot 1. */
  readonly priorCalls?: readonly Call[];
  readonly votes: readonly Call[];
  /** Whether the leader must then know that slot 1 is chosen. */
  readonly isChosen: boolean;
}

const tenCommands = Array.from({ length: 10 }, (_, i) => commandIn(i + 1));

/**
 * Tests when a leader treats a slot as chosen, and what followers learn from its decide messages. `lastCalls` end the
 * leader's work in each row. They hold a heartbeat from step 6 on.
 */
export async function runLearningTables(lastCalls: readonly Call[]): Promise<void> {
  const firstAttempt = await startBallot();
  const fourServerAttempt = await startBallot({}, [...threeServers, 'S4']);
  const fiveServerAttempt = await startBallot({}, fiveServers);
  const largeClusterAttempts = await startInLargeClusters();
  const decidesUpTo9 = (await decisionsOf(firstAttempt, lastCalls, tenCommands.slice(0, 9), tenCommands.slice(9))).map(
    deliverDecide,
  );
  const decisions = await decisionsOf(firstAttempt, lastCalls, [a]);
  const decideCalls = decisions.map(deliverDecide);
  const otherVoteRow = ({ storedVote, ...row }: OtherVoteExample): ReplicaRow => ({
    ...row,
    self: 'S3',
    servers: threeServers,
    state: {
      promised: orderOf(storedVote.n, firstAttempt.n) > 0 ? storedVote.n : firstAttempt.n,
      accepted: { 1: storedVote },
    },
    calls: decideCalls,
    check: learnsNoOtherValue(1, a),
  });
  // S1 leads for the second time. The first time, S2 accepted "a" in slot 1.
  const secondAttempt = await startBallot({}, fiveServers, [
    ...electionCalls(fiveServerAttempt),
    proposeCommand(a),
    accepted('S2', fiveServerAttempt.n, 1, a),
    seeBallot(highBallot),
  ]);
  const secondElection = electionCalls(secondAttempt, { S2: [slotVote(1, fiveServerAttempt.n, a)] });
  // A leader may hold slot 2 back until slot 1 is chosen, and an acceptance can only be delivered for a proposed slot.
  const twoCommands = [...electionCalls(fiveServerAttempt), proposeCommand(a), proposeCommand(b)];
  const proposesBothSlots = acceptsOf(
    await results<ReplicaState>({
      ...setupOf(fiveServerAttempt),
      calls: twoCommands,
      rule: multiPaxosRules.phase1Once,
    }),
  ).some(({ message }) => message.slot === 2);
  const quorumRow = ({ attempt, priorCalls, votes, isChosen, ...row }: QuorumExample): ReplicaRow => ({
    ...row,
    ...setupOf(attempt),
    calls: [...(priorCalls ?? [...electionCalls(attempt), proposeCommand(a)]), ...votes, ...lastCalls],
    check: treatsSlot1As({ isChosen }),
  });
  await table<ReplicaState>({
    rule: multiPaxosRules.underItsBallot,
    rows: [
      // The followers get the solution's own decide messages. A leader may also send none.
      ...(decideCalls.length === 0
        ? []
        : [
            otherVoteRow({
              name: 'a follower gets a decide message, but has accepted a different value under a lower ballot',
              tags: ['other-value-accepted'],
              storedVote: vote(roundOf(0, 'S2'), b),
              because:
                "The leader's decision refers to values accepted under its ballot. This follower accepted its value under a different ballot.",
            }),
            otherVoteRow({
              name: 'a follower gets a decide message, but has accepted a different value under a higher ballot',
              tags: ['other-value-accepted'],
              storedVote: vote(highBallot, b),
              because:
                "The leader's decision refers to values accepted under its ballot. This follower accepted its value under a different ballot.",
            }),
            {
              name: 'a follower gets a decide message for the value that it has accepted',
              ...threeServerDefaults,
              self: 'S3',
              // The solution casts the vote itself, because it may keep its own record of it.
              calls: [accept(firstAttempt.n, 1, a), ...decideCalls],
              check: learnsExactly(1, a),
              because:
                "The follower accepted this value under the leader's ballot, so the leader's decision applies to it.",
            },
            {
              name: 'a follower has accepted slots 1 to 10, and gets the decide messages that your leader sends when slots 1 to 9 are chosen',
              self: 'S3',
              servers: threeServers,
              state: {
                promised: firstAttempt.n,
                accepted: Object.fromEntries(tenCommands.map((v, i) => [i + 1, vote(firstAttempt.n, v)])),
              },
              calls: decidesUpTo9,
              check: ((outcomes) =>
                10 in (outcomes.at(-1)?.state.chosen ?? {})
                  ? plainProblem('it recorded slot 10 as chosen; only slots 1 to 9 are', wrong.state('chosen', 10))
                  : undefined) satisfies ReplicaCheck,
              because:
                'Slot 10 is not chosen, so the leader must not announce it, and the follower must not record it.',
            },
          ]),
      quorumRow({
        name: 'two of the four peers accept',
        tags: ['counts-five-servers'],
        attempt: fiveServerAttempt,
        votes: [accepted('S2', fiveServerAttempt.n, 1, a), accepted('S5', fiveServerAttempt.n, 1, a)],
        isChosen: true,
        because: "The leader's own acceptance counts too, which makes a majority of the five servers.",
      }),
      // With four servers, half is not enough.
      ...[['S2'], ['S2', 'S4']].map((voters) =>
        quorumRow({
          name: `${voters.length} of the three peers accept${voters.length === 1 ? 's' : ''}`,
          attempt: fourServerAttempt,
          votes: voters.map((from) => accepted(from, fourServerAttempt.n, 1, a)),
          isChosen: voters.length > 1,
          because: `The leader's own acceptance counts too, which makes ${voters.length === 1 ? 'only half' : 'a majority'} of the four servers.`,
        }),
      ),
      // Just enough votes, and one too few, among 9 and 21 servers.
      ...largeClusterAttempts.flatMap((attempt) => {
        const { n, servers } = attempt;
        const others = servers.slice(1);
        const needed = others.length / 2;
        const votes = others.map((from) => accepted(from, n, 1, a));
        return [
          quorumRow({
            name: `${needed} of the ${others.length} peers accept`,
            attempt,
            votes: votes.slice(0, needed),
            isChosen: true,
            because: `The leader's own acceptance counts too, which makes a majority of the ${servers.length} servers.`,
          }),
          quorumRow({
            name: `${needed - 1} of the ${others.length} peers accept`,
            attempt,
            votes: votes.slice(1, needed),
            isChosen: false,
            because: `Even including the leader, less than a majority of the ${servers.length} servers has accepted.`,
          }),
        ];
      }),
      quorumRow({
        name: 'one of the four peers accepts, and its reply is duplicated',
        tags: ['counts-five-servers'],
        attempt: fiveServerAttempt,
        votes: [accepted('S2', fiveServerAttempt.n, 1, a), accepted('S2', fiveServerAttempt.n, 1, a)],
        isChosen: false,
        because: 'Duplicate replies from one server count once.',
      }),
      quorumRow({
        name: "one of the four peers accepts, and then another's reply for an older ballot arrives",
        tags: ['counts-five-servers'],
        attempt: fiveServerAttempt,
        votes: [accepted('S2', fiveServerAttempt.n, 1, a), accepted('S3', roundOf(0, 'S1'), 1, a)],
        isChosen: false,
        because: 'Count acceptances separately for each ballot.',
      }),
      quorumRow({
        name: 'a reply for an older ballot arrives, and then one of the four peers accepts the current ballot',
        attempt: fiveServerAttempt,
        votes: [accepted('S3', roundOf(0, 'S1'), 1, a), accepted('S2', fiveServerAttempt.n, 1, a)],
        isChosen: false,
        because: 'Count acceptances separately for each ballot, in whatever order they arrive.',
      }),
      ...(proposesBothSlots
        ? [
            quorumRow({
              name: 'one of the four peers accepts slot 1, and another accepts slot 2',
              tags: ['counts-five-servers'],
              attempt: fiveServerAttempt,
              priorCalls: twoCommands,
              votes: [accepted('S2', fiveServerAttempt.n, 1, a), accepted('S3', fiveServerAttempt.n, 2, b)],
              isChosen: false,
              because: 'Count acceptances separately for each slot.',
            }),
            {
              name: 'a leader learns that a different value was chosen in slot 1, and then gets a majority in slot 2',
              tags: ['chosen-elsewhere'],
              ...setupOf(fiveServerAttempt),
              calls: [
                ...twoCommands,
                learn(1, c),
                ...['S2', 'S3'].map((from) => accepted(from, fiveServerAttempt.n, 2, b)),
              ],
              check: announcesOnly(fiveServerAttempt.n, a, c),
              because:
                'Slot 1 was chosen under another ballot, so this leader must not announce its own proposal there.',
            },
          ]
        : []),
      quorumRow({
        name: "one of the four peers accepts the current ballot, and another accepted this leader's earlier ballot",
        tags: ['counts-five-servers'],
        attempt: secondAttempt,
        priorCalls: secondElection,
        votes: [accepted('S3', secondAttempt.n, 1, a)],
        isChosen: false,
        because: "Acceptances of this server's earlier ballot don't count for its current ballot.",
      }),
      quorumRow({
        name: 'the server is leader for the second time, and two of the four peers accept',
        tags: ['counts-five-servers'],
        attempt: secondAttempt,
        priorCalls: secondElection,
        votes: [accepted('S3', secondAttempt.n, 1, a), accepted('S4', secondAttempt.n, 1, a)],
        isChosen: true,
        because: "The leader's own acceptance counts too, which makes a majority of the five servers.",
      }),
      {
        name: 'a leader learns that a different value was chosen in a slot where it has a pending proposal',
        tags: ['chosen-elsewhere'],
        ...setupOf(firstAttempt),
        calls: [...electionCalls(firstAttempt), proposeCommand(a), learn(1, b), ...lastCalls],
        check: announcesOnly(firstAttempt.n, a, b),
        because:
          'That value was chosen under another ballot. If this leader announced the slot under its own ballot, ' +
          'its followers would treat the pending proposal as chosen.',
      },
    ],
  });
  // A decide message also carries a ballot, which may depose a leader.
  if (decisions.length === 0) return;
  await table({
    rule: multiPaxosRules.leadership,
    rows: decisions.slice(0, 1).map((decide): ReplicaRow => ({
      name: 'a leader gets a decide message with a higher ballot',
      tags: ['higher-decide'],
      ...setupOf(firstAttempt),
      calls: [...electionCalls(firstAttempt), deliverDecide({ ...decide, n: highBallot })],
      check: hasSteppedDown,
      because: 'The ballot of an announcement counts as seen, so the leader must step down.',
    })),
  });
}
