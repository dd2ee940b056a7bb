import {
  attributeToCall,
  ballotText,
  canonicalText,
  describeDifferences,
  differingFieldPath,
  isEqual,
  multiPaxosRules,
  noop,
  orderOf,
  plainProblem,
  read,
  results,
  roundOf,
  sample,
  simulate,
  simulateAll,
  swap,
  table,
  tagged,
  test,
  write,
  wrong,
  type Call,
  type CheckResult,
} from '#harness/suite';
import type {
  AcceptSlot,
  Ballot,
  Command,
  Decide,
  NodeId,
  PrepareSlots,
  PromiseSlots,
  ReplicaState,
  Slot,
  SlotVote,
  Vote,
} from '#tasks/task-14-multi-paxos';
import {
  accept,
  accepted,
  acceptsOf,
  covers,
  decidesOf,
  describeWrongVote,
  executedRow,
  findAnnouncement,
  heartbeat,
  learn,
  ok,
  overlapping,
  prepare,
  preparesOf,
  promises,
  propose,
  seeBallot,
  startPrepare,
  threeServerDefaults,
  threeServers,
  wrongAnnouncement,
  type BallotAttempt,
  type ReplicaRow,
  type Sent,
} from './calls.ts';
import { acceptorTarget, executionTarget, ordinaryClients } from './fuzz.ts';
import { acceptorCrashes, candidateCrashes, leaderCrashes, prepareDuringWrite } from './single-server.ts';

type Check = NonNullable<ReplicaRow['check']>;

const fiveServers: readonly NodeId[] = [...threeServers, 'S4', 'S5'];

const [ballot1, ballot2, highBallot] = [roundOf(1, 'S2'), roundOf(2, 'S3'), roundOf(90, 'S3')];

const vote = (n: Ballot, v: Command): Vote => ({ n, v });
const slotVote = (slot: Slot, n: Ballot, v: Command): SlotVote => ({ slot, n, v });
const [a, b, c] = [write('a', 'c1'), write('b', 'c2'), write('c', 'c3')];

// Building calls. The calls for a leader use the ballot and the prepares that the solution itself produces.

/** Runs the solution's `startPrepare` after `priorCalls`, and returns the ballot and the prepares that it sent. */
async function startBallot(
  state: Partial<ReplicaState> = {},
  servers: readonly NodeId[] = threeServers,
  priorCalls: readonly Call[] = [],
): Promise<BallotAttempt> {
  const outcomes = await results<ReplicaState>({
    state,
    servers,
    calls: [...priorCalls, startPrepare],
    rule: multiPaxosRules.prepareAll,
  });
  const sent = preparesOf(outcomes.slice(-1));
  const prepares = sent.filter(({ to }) => to === sent[0]?.to).map(({ message }) => message);
  return {
    state,
    servers,
    priorCalls,
    n: prepares[0]?.n ?? roundOf(1),
    firstOpenSlot: priorCalls.length + 1,
    prepares,
  };
}

/**
 * Starts a ballot in clusters of 9 and 21 servers. Their quorum arithmetic reaches two digits, which catches numbers
 * compared as strings.
 */
const startInLargeClusters = (): Promise<readonly BallotAttempt[]> =>
  Promise.all(
    [9, 21].map((count) =>
      startBallot(
        {},
        Array.from({ length: count }, (_, i) => `S${i + 1}`),
      ),
    ),
  );

/** Returns calls that start the ballot and deliver just enough promises to make S1 the leader. */
function electionCalls(
  attempt: BallotAttempt,
  votes: Readonly<Record<NodeId, readonly SlotVote[]>> = {},
): readonly Call[] {
  const others = attempt.servers.slice(1, Math.floor(attempt.servers.length / 2) + 1);
  return [...attempt.priorCalls, startPrepare, ...others.flatMap((from) => promises(attempt, from, votes[from]))];
}

/** The state and servers for a row that replays `attempt`. */
const setupOf = ({ state, servers }: BallotAttempt): Pick<ReplicaRow, 'state' | 'servers'> => ({ state, servers });

/** Whether a server that has seen the ballot `n` still leads, or still tries to with a lower ballot. */
const keepsLeading = ({ role, ballot }: ReplicaState, n: Ballot): boolean =>
  role === 'leader' || (role === 'candidate' && (ballot === null || orderOf(ballot, n) <= 0));

// Phase 1 at the leader.

interface PrepareExample {
  readonly name: string;
  readonly state?: Partial<ReplicaState>;
  readonly priorCalls?: readonly Call[];
  /** The slots that phase 1 must cover. */
  readonly slots: readonly Slot[];
  /** The new ballot must exceed this one. */
  readonly above?: Ballot | null;
  /** Set if `because` explains the new ballot, and not the slots. */
  readonly isAboutBallot?: true;
  readonly because: string;
}

function prepareRow({
  name,
  state = {},
  priorCalls = [],
  slots,
  above = state.promised ?? null,
  isAboutBallot,
  because,
}: PrepareExample): ReplicaRow {
  return {
    ...threeServerDefaults,
    name,
    state,
    calls: [...priorCalls, startPrepare],
    leaves: { role: 'candidate' },
    check: (outcomes) => {
      const last = outcomes.slice(-1);
      const sent = preparesOf(last);
      const recipients = new Set(sent.map(({ to }) => to));
      if (recipients.size < 2)
        return plainProblem(
          `it sent a prepare to ${[...recipients].join(' and ') || 'no peer'}; expected both peers`,
          wrong.missing('send', { type: 'prepare' }),
        );
      const missing = [...recipients].flatMap((to) =>
        slots.filter(
          (slot) =>
            !covers(
              sent.filter((prepared) => prepared.to === to).map(({ message }) => message),
              slot,
            ),
        ),
      );
      const [first] = sent as readonly [Sent<PrepareSlots>];
      if (missing.length > 0)
        return {
          kind: 'slot-not-prepared',
          message: `its prepare does not cover slot ${String(missing[0])}`,
          wrong: wrong.effect(first, first.message.fromSlot > (missing[0] ?? 0) ? 'fromSlot' : 'toSlot'),
        };
      const early = sent.find(({ message }) => message.fromSlot < Math.min(...slots));
      if (early)
        return plainProblem(
          `its prepare has fromSlot ${early.message.fromSlot}; expected the first open slot, ${Math.min(...slots)}`,
          wrong.effect(early, 'fromSlot'),
        );
      const incorrect = sent.find(
        ({ message }) =>
          orderOf(message.n, sent[0]?.message.n ?? ballot1) !== 0 || (above !== null && orderOf(message.n, above) <= 0),
      );
      if (incorrect)
        return {
          kind: 'wrong-prepare-ballot',
          message: `it sent a prepare with ballot ${ballotText(incorrect.message.n)}; all its prepares must use the same ballot${above === null ? '' : `, above ${ballotText(above)}`}`,
          wrong: wrong.effect(incorrect, 'n'),
        };
      const n = sent[0]?.message.n;
      const stale = (['ballot', 'promised'] as const).find(
        (field) => canonicalText(last[0]?.state[field]) !== canonicalText(n),
      );
      if (stale)
        return plainProblem(
          `it sent a prepare with ballot ${ballotText(n)}, but state.${stale} is ${ballotText(last[0]?.state[stale])}`,
          wrong.state(stale),
        );
      const kinds = last.flatMap(({ effects }) => effects.map(({ kind }) => kind));
      const firstWrite = kinds.indexOf('persist');
      return firstWrite >= 0 && firstWrite < kinds.indexOf('send')
        ? undefined
        : plainProblem('it sent the prepare before its own promise was on disk', wrong.disk('promised'));
    },
    because,
    explains: [isAboutBallot ? 'wrong-prepare-ballot' : 'slot-not-prepared'],
  };
}

const acceptedState = (slots: readonly Slot[], n: Ballot = ballot1): Partial<ReplicaState> => ({
  promised: n,
  accepted: Object.fromEntries(slots.map((slot) => [slot, vote(n, write(`v${slot}`, 'c1', slot))])),
});
const learnSlots = (...slots: readonly Slot[]): readonly Call[] =>
  slots.map((slot) => learn(slot, write(`v${slot}`, 'c1', slot)));

test('sends a prepare that covers all open slots', async () => {
  await table<ReplicaState>({
    rule: multiPaxosRules.prepareAll,
    rows: [
      prepareRow({
        name: 'no slot is known to be chosen',
        slots: [1, 2, 3, 8],
        because: "The server can't know which slots will be used, so one prepare covers all of them.",
      }),
      prepareRow({
        name: 'slots 1 to 3 are known to be chosen',
        state: acceptedState([1, 2, 3]),
        priorCalls: learnSlots(1, 2, 3),
        slots: [4, 5, 6, 9],
        because: 'The prepare must cover the slots after slot 3, where other servers may have accepted values.',
      }),
      prepareRow({
        name: 'slots 1 to 3 are known to be chosen, and this server has also accepted slots 4 to 6',
        state: acceptedState([1, 2, 3, 4, 5, 6]),
        priorCalls: learnSlots(1, 2, 3),
        slots: [4, 5, 6, 7, 9],
        because: 'The prepare must cover slots 4 to 6: a value accepted by one server is not necessarily chosen.',
      }),
      prepareRow({
        name: 'slot 4 is open, and slot 5 is known to be chosen',
        state: acceptedState([1, 2, 3, 5]),
        priorCalls: learnSlots(1, 2, 3, 5),
        slots: [4, 6, 7],
        because: "The first slot that isn't known to be chosen is 4.",
      }),
      prepareRow({
        name: "the server has promised another server's ballot",
        state: { promised: roundOf(9, 'S3') },
        slots: [1, 2],
        isAboutBallot: true,
        because: 'A new ballot must be higher than the one that this server has promised.',
      }),
      prepareRow({
        name: "the server's last ballot was rejected because of S3's ballot 90",
        priorCalls: [startPrepare, seeBallot(highBallot)],
        slots: [1, 2],
        above: highBallot,
        isAboutBallot: true,
        because:
          'This server has seen ballot 90, so it needs a higher one. Servers that promised 90 reject lower ' +
          'ballots.',
      }),
      prepareRow({
        name: "the server saw S3's ballot 90 while it was a follower",
        priorCalls: [seeBallot(highBallot)],
        slots: [1, 2],
        above: highBallot,
        isAboutBallot: true,
        because: 'A new ballot must be higher than every ballot that this server has seen, in any role.',
      }),
      {
        ...threeServerDefaults,
        name: 'a higher prepare arrives while the new ballot is being written',
        calls: [overlapping(startPrepare), prepare(highBallot)],
        check: ([, last]) =>
          last && keepsLeading(last.state, highBallot)
            ? plainProblem(
                `it is a ${last.state.role} with ballot ${ballotText(last.state.ballot)}; expected a follower`,
                wrong.state('role'),
              )
            : undefined,
        because: 'A candidate must give up its ballot when it sees a higher one, even during an await.',
      },
    ],
  });
  await simulate({ scenario: candidateCrashes, checkers: ['BALLOT-UNIQUE'], seeds: 1 });
});

// Phase 1 at the acceptor.

interface PromiseExample {
  readonly name: string;
  readonly state: Partial<ReplicaState>;
  /** Calls that make the server learn chosen slots first. */
  readonly priorCalls?: readonly Call[];
  readonly call: Call;
  /** The slots that the promise must report. */
  readonly reportedSlots: readonly Slot[];
  readonly because: string;
}

function promiseRow({ name, state, priorCalls = [], call, reportedSlots, because }: PromiseExample): ReplicaRow {
  const { n } = call.with as PrepareSlots;
  const expected = reportedSlots.map((slot) => ({ slot, ...state.accepted?.[slot] }));
  return {
    ...threeServerDefaults,
    name,
    state,
    calls: [...priorCalls, call],
    returns: { type: 'promise', n },
    leaves: { promised: n, ...(state.accepted && priorCalls.length === 0 && { accepted: state.accepted }) },
    check: (outcomes) => {
      const outcome = outcomes.at(-1);
      const list = (outcome?.result as Partial<PromiseSlots> | undefined)?.accepted;
      if (!Array.isArray(list))
        return plainProblem(
          `the accepted field of its promise is ${canonicalText(list)}; expected an array`,
          wrong.result('accepted'),
        );
      const slots = list as readonly SlotVote[];
      const missing = expected.find(({ slot }) => !slots.some((reported) => reported.slot === slot));
      const asText = missing && slots.find(({ slot }) => (slot as unknown) === String(missing.slot));
      if (asText)
        return plainProblem(
          describeWrongVote(asText, state.accepted ?? {}),
          wrong.result('accepted', slots.indexOf(asText), 'slot'),
        );
      if (missing)
        return {
          kind: 'slot-not-reported',
          message: `its promise omits the value accepted in slot ${missing.slot}`,
          details: {
            slot: missing.slot,
          },
          wrong: wrong.result('accepted'),
        };
      const incorrect = slots.find(
        (reported) =>
          canonicalText({ ...state.accepted?.[reported.slot], slot: reported.slot }) !== canonicalText(reported),
      );
      if (incorrect)
        return plainProblem(
          describeWrongVote(incorrect, state.accepted ?? {}),
          wrong.result('accepted', slots.indexOf(incorrect)),
        );
      const kinds = outcome?.effects.map(({ kind }) => kind) ?? [];
      return kinds.includes('persist') && kinds.indexOf('persist') < kinds.indexOf('answer')
        ? undefined
        : plainProblem('it did not write the promise to disk before replying', wrong.disk('promised'));
    },
    because,
    explains: [reportedSlots.length > 0 ? 'slot-not-reported' : 'result'],
  };
}

/** Builds a row that requires either no reply or a nack with the correct ballots. */
function rejectionRow(
  row: Pick<ReplicaRow, 'name' | 'calls' | 'because'> & {
    readonly state?: Partial<ReplicaState>;
    readonly promised: Ballot;
    readonly accepted: Readonly<Record<Slot, Vote>>;
  },
): ReplicaRow {
  const { promised, accepted: kept, ...rest } = row;
  const { n } = row.calls.at(-1)?.with as { readonly n: Ballot };
  return {
    ...threeServerDefaults,
    ...rest,
    leaves: { promised, accepted: kept },
    explains: ['state', 'not-rejected'],
    check: (outcomes) => {
      const result = outcomes.at(-1)?.result as
        | { readonly type?: unknown; readonly n?: Ballot; readonly promised?: Ballot }
        | null
        | undefined;
      if (result === undefined) return undefined;
      if (result?.type !== 'nack')
        return {
          kind: 'not-rejected',
          message: `it replied ${canonicalText(result)}; expected a nack or no reply`,
          wrong: wrong.result('type'),
        };
      return canonicalText([result.n, result.promised]) === canonicalText([n, promised])
        ? undefined
        : plainProblem(
            `its nack has n ${ballotText(result.n)} and promised ${ballotText(result.promised)}; expected n ${ballotText(n)} and promised ${ballotText(promised)}`,
            wrong.result(...differingFieldPath(result, { n, promised })),
          );
    },
  };
}

const mixedVotes: Partial<ReplicaState> = {
  promised: ballot2,
  accepted: { 2: vote(ballot1, a), 4: vote(ballot2, b), 5: vote(ballot1, noop), 7: vote(ballot2, c) },
};

test('reports its vote in every slot that the prepare covers', async () => {
  await table<ReplicaState>({
    rule: multiPaxosRules.promiseAll,
    rows: [
      promiseRow({
        name: 'nothing was accepted',
        state: {},
        call: prepare(ballot1),
        reportedSlots: [],
        because: 'An acceptor that has accepted nothing replies with a promise that lists no values.',
      }),
      tagged(
        ['open-slots', 'from-slot-1'],
        promiseRow({
          name: 'slots 2, 4, 5 and 7 were accepted, and the prepare starts at slot 1',
          state: mixedVotes,
          call: prepare(highBallot, 1),
          reportedSlots: [2, 4, 5, 7],
          because: 'The promise must report every accepted value, because any of them may be chosen.',
        }),
      ),
      tagged(
        ['open-slots', 'from-slot-4'],
        promiseRow({
          name: 'slots 2, 4, 5 and 7 were accepted, and the prepare starts at slot 4',
          state: mixedVotes,
          call: prepare(highBallot, 4),
          reportedSlots: [4, 5, 7],
          because: 'The promise is for slot 4 and all later ones, and each of their values may be chosen.',
        }),
      ),
      promiseRow({
        name: 'the prepare starts at slot 3, where nothing was accepted',
        state: mixedVotes,
        call: prepare(highBallot, 3),
        reportedSlots: [4, 5, 7],
        because: 'Later slots may hold chosen values, even though slot 3 is empty.',
      }),
      promiseRow({
        name: 'the prepare covers only slots 4 and 5',
        state: mixedVotes,
        call: prepare(highBallot, 4, 5),
        reportedSlots: [4, 5],
        because: 'The prepare is for a batch of slots, and the promise reports what was accepted in them.',
      }),
      promiseRow({
        name: 'slots 9, 10 and 11 were accepted, and the prepare is for slots 8 to 10',
        state: acceptedState([9, 10, 11]),
        call: prepare(highBallot, 8, 10),
        reportedSlots: [9, 10],
        because: 'Compare slots as numbers: 9 is lower than 10.',
      }),
      promiseRow({
        name: 'slots 9, 10 and 11 were accepted, and the prepare starts at slot 10',
        state: acceptedState([9, 10, 11]),
        call: prepare(highBallot, 10),
        reportedSlots: [10, 11],
        because: 'Compare slots as numbers: 9 is lower than 10.',
      }),
      tagged(
        'chosen-slots',
        promiseRow({
          name: 'slots 1 to 3 were accepted, and are known to be chosen',
          state: acceptedState([1, 2, 3]),
          priorCalls: learnSlots(1, 2, 3),
          call: prepare(highBallot, 1),
          reportedSlots: [1, 2, 3],
          because:
            'The promise must report chosen slots too. Otherwise the new leader could propose different values for them.',
        }),
      ),
      promiseRow({
        name: 'the acceptor has promised round 9 and gets a prepare for round 10',
        state: { promised: roundOf(9) },
        call: prepare(roundOf(10)),
        reportedSlots: [],
        because: 'Compare rounds as numbers: 10 is higher than 9.',
      }),
      {
        ...threeServerDefaults,
        name: 'an accept request and a higher prepare arrive at once',
        calls: [overlapping(accept(ballot1, 1, a)), prepare(ballot2)],
        check: ([, last]) =>
          last?.state.accepted[1] && (last.result as Partial<PromiseSlots> | undefined)?.accepted?.length === 0
            ? plainProblem(
                'it voted in slot 1 under the lower ballot, but its promise reports no vote',
                wrong.result('accepted'),
              )
            : undefined,
        because:
          'The acceptor must either report the vote or reject the request, even if the prepare arrives during an await.',
      },
      rejectionRow({
        name: 'the acceptor has promised a higher ballot',
        state: { promised: ballot2, accepted: { 1: vote(ballot2, a) } },
        calls: [prepare(ballot1)],
        promised: ballot2,
        accepted: { 1: vote(ballot2, a) },
        because: 'An acceptor must reject a ballot lower than the one it has promised.',
      }),
      rejectionRow({
        name: 'a prepare with a higher ballot came first, and covered only later slots',
        calls: [prepare(ballot2, 6), prepare(ballot1, 1)],
        promised: ballot2,
        accepted: {},
        because: 'An acceptor keeps a single promised ballot, which applies to all slots.',
      }),
    ],
  });
  await sample(acceptorTarget, 8);
  await table<ReplicaState>({
    rule: multiPaxosRules.promiseAll,
    rows: [
      {
        ...threeServerDefaults,
        name: 'a prepare and an accept request with a lower ballot arrive at once',
        calls: [overlapping(prepare(ballot2)), accept(ballot1, 1, a)],
        check: (outcomes) => {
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
        },
        because:
          'The acceptor must either report the vote or reject the request, even if the request arrives during an await.',
      },
    ],
  });
});

// Proposals of a new leader.

/**
 * Makes the new ballot higher than the ballots that the rows report, because a promise can only report lower ballots.
 */
const highPromise: Partial<ReplicaState> = { promised: roundOf(11, 'S3') };

const slotNotProposed = (slot: Slot): CheckResult => ({
  kind: 'slot-not-proposed',
  message: `it did not send accept requests for slot ${slot} to a majority`,
  wrong: wrong.missing('send', { type: 'accept', slot }),
});

const wrongBallot = (sent: Sent<AcceptSlot>, own: Ballot, outcomes: Parameters<Check>[0]): CheckResult => ({
  kind: 'wrong-ballot',
  message: `it has proposed in slot ${sent.message.slot} under ballot ${ballotText(sent.message.n)}; expected its own ballot, ${ballotText(own)}`,
  wrong: wrong.effect(sent, 'n', outcomes),
});

interface TakeoverExample {
  readonly name: string;
  readonly attempt: BallotAttempt;
  /** The votes that each peer reports in its promise. */
  readonly votes: Readonly<Record<NodeId, readonly SlotVote[]>>;
  /** The expected proposal for each slot, starting at the first open one. */
  readonly values: readonly Command[];
  readonly because: string;
}

/**
 * Builds a row that checks what a new leader proposes in the open slots. Peers accept the slots in order, so a leader
 * may wait for one slot before proposing the next.
 */
function takeoverRow({ name, attempt, votes, values, because }: TakeoverExample): ReplicaRow {
  const { n, servers, firstOpenSlot } = attempt;
  const expected = new Map(values.map((v, i) => [firstOpenSlot + i, v]));
  const replies = [...expected].flatMap(([slot, v]) => servers.slice(1).map((from) => accepted(from, n, slot, v)));
  return {
    ...setupOf(attempt),
    name,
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
    because,
    explains: ['slot-not-proposed', 'wrong-proposal', 'state'],
  };
}

const newCommands = [write('d', 'c4'), write('e', 'c5')];

/**
 * Builds a row in which a new leader gets two commands, and no peer has voted yet. It may wait for one slot before
 * proposing the next, so only the first proposal is required. A no-op in `values` marks a gap, which is left to step 7.
 */
function firstProposalsRow({ name, attempt, votes, values, because }: TakeoverExample): ReplicaRow {
  const { n, servers, firstOpenSlot } = attempt;
  const election = electionCalls(attempt, votes);
  const expected = [...values, ...newCommands];
  const isNew = (v: Command | undefined): boolean => newCommands.some((command) => isEqual(command, v));
  return {
    ...setupOf(attempt),
    name,
    calls: [...election, ...newCommands.map(propose)],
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
    because,
    explains: [
      'slot-not-proposed',
      'wrong-proposal',
      ...(values.length === 0 || values.includes(noop) ? ['wrong-slot'] : []),
    ],
  };
}

async function takeoverRows(rowOf: (example: TakeoverExample) => ReplicaRow): Promise<readonly ReplicaRow[]> {
  const firstAttempt = await startBallot(highPromise);
  const fiveServerAttempt = await startBallot(highPromise, fiveServers);
  const withOwnVote = await startBallot({ ...highPromise, accepted: { 1: vote(ballot2, b) } });
  const threeChosen = await startBallot(
    { ...acceptedState([1, 2, 3]), ...highPromise },
    threeServers,
    learnSlots(1, 2, 3),
  );
  const firstEightSlots = [1, 2, 3, 4, 5, 6, 7, 8];
  const eightChosen = await startBallot(
    { ...acceptedState(firstEightSlots), ...highPromise },
    threeServers,
    learnSlots(...firstEightSlots),
  );
  const [low, mid, top] = [roundOf(1, 'S4'), roundOf(2, 'S5'), roundOf(10, 'S5')];
  return [
    tagged(
      'one-reported-slot',
      rowOf({
        name: 'S2 has accepted a value in slot 1',
        attempt: firstAttempt,
        votes: { S2: [slotVote(1, ballot1, a)] },
        values: [a],
        because: 'A reported value may already be chosen, so the new leader proposes it again under its own ballot.',
      }),
    ),
    tagged(
      'two-reported-slots',
      rowOf({
        name: 'S2 has accepted values in slots 1 and 2',
        attempt: firstAttempt,
        votes: { S2: [slotVote(2, ballot1, b), slotVote(1, ballot1, a)] },
        values: [a, b],
        because: 'Each slot has its own value.',
      }),
    ),
    rowOf({
      name: 'S2 and S3 have accepted different values, S3 under the higher ballot',
      attempt: fiveServerAttempt,
      votes: { S2: [slotVote(1, low, a)], S3: [slotVote(1, mid, b)] },
      values: [b],
      because:
        'Use the value with the highest ballot. If "a" had been chosen, the leader of ballot 2 would have proposed "a" too.',
    }),
    rowOf({
      name: 'S2 and S3 have accepted different values, S2 under the higher ballot',
      attempt: fiveServerAttempt,
      votes: { S2: [slotVote(1, mid, b)], S3: [slotVote(1, low, a)] },
      values: [b],
      because: "The order of the promises doesn't matter.",
    }),
    rowOf({
      name: 'S2 reports the higher ballot in slot 1, and S3 in slot 2',
      attempt: fiveServerAttempt,
      votes: { S2: [slotVote(1, mid, a), slotVote(2, low, c)], S3: [slotVote(1, low, c), slotVote(2, mid, b)] },
      values: [a, b],
      because: 'Ballots are compared slot by slot.',
    }),
    rowOf({
      name: 'the promises report rounds 2 and 10 for the same slot',
      attempt: fiveServerAttempt,
      votes: { S2: [slotVote(1, mid, a)], S3: [slotVote(1, top, b)] },
      values: [b],
      because: 'Compare ballots numerically: 10 is higher than 2.',
    }),
    tagged(
      'own-vote',
      rowOf({
        name: 'the new leader has accepted a value itself, and S2 reports none',
        attempt: withOwnVote,
        votes: {},
        values: [b],
        because: 'The leader is part of its own majority, so the values that it accepted count too.',
      }),
    ),
    tagged(
      'own-vote',
      rowOf({
        name: "the new leader's own accepted value has a higher ballot than S2's",
        attempt: withOwnVote,
        votes: { S2: [slotVote(1, ballot1, a)] },
        values: [b],
        because: "The leader's own promise counts like any other.",
      }),
    ),
    rowOf({
      name: "S2's accepted value has a higher ballot than the new leader's own",
      attempt: withOwnVote,
      votes: { S2: [slotVote(1, roundOf(3, 'S3'), a)] },
      values: [a],
      because: "The leader's own accepted value has no priority. The value with the highest ballot wins.",
    }),
    rowOf({
      name: 'slots 1 to 3 are known to be chosen, and S2 reports slots 4 and 5',
      attempt: threeChosen,
      votes: { S2: [slotVote(4, ballot1, a), slotVote(5, ballot1, b)] },
      values: [a, b],
      because: 'Slots 4 and 5 are open, and their values may be chosen.',
    }),
    rowOf({
      name: 'slots 1 to 8 are known to be chosen, and S2 reports slots 9 and 10',
      attempt: eightChosen,
      votes: { S2: [slotVote(9, ballot1, a), slotVote(10, ballot1, b)] },
      values: [a, b],
      because: 'Slots 9 and 10 are open, so the leader must propose the reported value in each.',
    }),
  ];
}

/** Fails if two accept requests have the same ballot and slot, but different values. */
function checkOneValuePerSlot(outcomes: Parameters<Check>[0], blamedField: keyof AcceptSlot): CheckResult {
  const sent = acceptsOf(outcomes);
  for (const request of sent) {
    const { n, slot, v } = request.message;
    const first = sent.find(({ message }) => message.slot === slot && isEqual(message.n, n))?.message.v;
    if (!isEqual(first, v))
      return plainProblem(
        `it has proposed both ${canonicalText(first)} and ${canonicalText(v)} in slot ${slot} under ballot ${ballotText(n)}`,
        wrong.effect(request, blamedField, outcomes),
      );
  }
  return undefined;
}

test("proposes the highest reported ballot's value in each open slot", async () => {
  await table({ rule: multiPaxosRules.slotChoice, rows: await takeoverRows(firstProposalsRow) });
  const attempt = await startBallot(highPromise);
  const threeChosen = await startBallot(
    { ...acceptedState([1, 2, 3]), ...highPromise },
    threeServers,
    learnSlots(1, 2, 3),
  );
  const because = 'New commands take the slots right after the last reported or executed one, without another prepare.';
  const proposesOnlyA: Check = (outcomes) => {
    const incorrect = acceptsOf(outcomes).find(({ message }) => !isEqual([message.n, message.v], [attempt.n, a]));
    return (
      incorrect &&
      plainProblem(
        `it has proposed ${canonicalText(incorrect.message.v)} in slot ${incorrect.message.slot} under ballot ${ballotText(incorrect.message.n)}`,
        wrong.effect(incorrect, differingFieldPath(incorrect.message, { n: attempt.n, v: a })[0], outcomes),
      )
    );
  };
  await table({
    rule: multiPaxosRules.phase1Once,
    rows: [
      firstProposalsRow({ name: 'no vote is reported', attempt, votes: {}, values: [], because }),
      firstProposalsRow({
        name: 'slots 1 to 3 are executed, and no later vote is reported',
        attempt: threeChosen,
        votes: {},
        values: [],
        because,
      }),
      firstProposalsRow({
        name: 'the last reported slot is 3',
        attempt,
        votes: { S2: [slotVote(1, ballot1, a), slotVote(3, ballot1, b)] },
        values: [a, noop, b],
        because,
      }),
      {
        ...setupOf(attempt),
        name: 'a late promise reports a vote in a slot where the leader has already proposed',
        calls: [...electionCalls(attempt), propose(a), ...promises(attempt, 'S3', [slotVote(1, ballot1, b)])],
        check: proposesOnlyA,
        because: 'A leader takes over only once. A slot must not get two values under one ballot.',
      },
      {
        ...setupOf(attempt),
        name: 'right after a command arrives, the leader sees a higher ballot and starts another election',
        calls: [...electionCalls(attempt), ...[propose(a), seeBallot(highBallot)].map(overlapping), startPrepare],
        check: proposesOnlyA,
        because: 'No majority has promised the new ballot. state.ballot may change during an await.',
      },
    ],
  });
  await simulate({ scenario: leaderCrashes, checkers: ['SLOT-ONE-VALUE'], seeds: 1 });
  await table<ReplicaState>({
    rule: multiPaxosRules.phase1Once,
    rows: [
      {
        ...setupOf(attempt),
        name: 'two commands arrive at once',
        calls: [...electionCalls(attempt), overlapping(propose(a)), propose(b)],
        check: (outcomes) => checkOneValuePerSlot(outcomes, 'slot'),
        because: 'Each command needs its own slot, even if it arrives during an await for the previous command.',
      },
    ],
  });
});

const heartbeats = (count: number): readonly Call[] =>
  Array.from({ length: count }, (_, i) => ({ ...heartbeat, atMs: 200 * (i + 1) }));

function resendsSlot1(outcomes: Parameters<Check>[0]): boolean {
  const recipients = acceptsOf(outcomes).flatMap(({ to, message }) => (message.slot === 1 ? [to] : []));
  return recipients.length > new Set(recipients).size;
}

/**
 * Requires a new leader to resend what it proposes in slot 1 after S2 has reported `reported`. A solution chooses when
 * it resends, so this applies only if it resends a client's command in a much shorter time.
 */
async function checkResendsAfterTakeover(name: string, attempt: BallotAttempt, reported: SlotVote): Promise<void> {
  const rule = multiPaxosRules.holes;
  const withCommand = [...electionCalls(attempt), propose(a), ...heartbeats(4)];
  if (!resendsSlot1(await results<ReplicaState>({ ...setupOf(attempt), rule, calls: withCommand }))) return;
  const election = electionCalls(attempt, { S2: [reported] });
  await table<ReplicaState>({
    rule,
    rows: [
      {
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
      },
    ],
  });
}

test('fills gaps in the log with no-ops', async () => {
  const firstAttempt = await startBallot(highPromise);
  const fiveServerAttempt = await startBallot(highPromise, fiveServers);
  const withOwnVote = await startBallot({ ...highPromise, accepted: { 3: vote(ballot2, b) } });
  await table<ReplicaState>({
    rule: multiPaxosRules.holes,
    rows: [
      takeoverRow({
        name: 'S2 reports only slot 2',
        attempt: firstAttempt,
        votes: { S2: [slotVote(2, ballot1, a)] },
        values: [noop, a],
        because:
          'Slot 2 can be executed only after slot 1. No promise reports a value for slot 1, so the leader ' +
          'fills it with a no-op.',
      }),
      takeoverRow({
        name: 'S2 reports slots 2 and 4',
        attempt: firstAttempt,
        votes: { S2: [slotVote(4, ballot1, b), slotVote(2, ballot1, a)] },
        values: [noop, a, noop, b],
        because: 'The leader must fill slots 1 and 3 with no-ops, or later slots can never be executed.',
      }),
      takeoverRow({
        name: 'S2 reports slot 1, and S3 reports slot 4',
        attempt: fiveServerAttempt,
        votes: { S2: [slotVote(1, ballot1, a)], S3: [slotVote(4, ballot1, b)] },
        values: [a, noop, noop, b],
        because: 'The leader must fill slots 2 and 3 with no-ops, or later slots can never be executed.',
      }),
      takeoverRow({
        name: 'only the new leader has accepted a value, in slot 3',
        attempt: withOwnVote,
        votes: {},
        values: [noop, noop, b],
        because: 'The leader must fill slots 1 and 2 with no-ops, or later slots can never be executed.',
      }),
      {
        ...takeoverRow({
          name: 'S2 reports only slot 3, and the no-ops are accepted',
          attempt: firstAttempt,
          votes: { S2: [slotVote(3, ballot1, a)] },
          values: [noop, noop, a],
          because: 'Once the gaps are filled, slot 3 can be executed.',
        }),
        leaves: { lastApplied: 3 },
      },
    ],
  });
  await table({
    rule: multiPaxosRules.phase1Once,
    rows: [
      await skipPhase1Row({
        name: "S2's promise reported slot 2, and slot 1 is a gap",
        attempt: firstAttempt,
        votes: { S2: [slotVote(2, ballot1, b)] },
        open: [noop, b],
        commands: [c],
        because: 'Slots 1 and 2 are taken: a new command goes after them.',
      }),
    ],
  });
  await checkResendsAfterTakeover('the accept requests for a no-op are lost', firstAttempt, slotVote(2, ballot1, a));
});

// Skipping phase 1 for new commands.

interface SkipPhase1Example {
  readonly name: string;
  readonly attempt: BallotAttempt;
  readonly votes?: Readonly<Record<NodeId, readonly SlotVote[]>>;
  /** The values of the open slots that precede the first new command. */
  readonly open?: readonly Command[];
  readonly commands: readonly Command[];
  readonly because: string;
}

/**
 * A solution that runs phase 1 in batches may prepare the next batch at once. Returns S2's empty promises for those
 * prepares.
 */
async function promisesForNextBatch(attempt: BallotAttempt, calls: readonly Call[]): Promise<readonly Call[]> {
  const outcomes = await results<ReplicaState>({ ...setupOf(attempt), calls, rule: multiPaxosRules.phase1Once });
  const prepares = preparesOf(outcomes).flatMap(({ to, message }) =>
    to === 'S2' && !attempt.prepares.some(({ fromSlot }) => fromSlot === message.fromSlot) ? [message] : [],
  );
  return promises({ prepares, n: attempt.n }, 'S2');
}

async function skipPhase1Row({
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
  const calls = commands.flatMap((v, i) => [propose(v), accepted('S2', n, firstOpenSlot + open.length + i, v)]);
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

async function skipPhase1Rows(): Promise<readonly ReplicaRow[]> {
  const firstAttempt = await startBallot(highPromise);
  const threeChosen = await startBallot(
    { ...acceptedState([1, 2, 3]), ...highPromise },
    threeServers,
    learnSlots(1, 2, 3),
  );
  return Promise.all([
    skipPhase1Row({
      name: 'a new leader gets its first command',
      attempt: firstAttempt,
      commands: [a],
      because: 'The promises already cover slot 1, so the leader can propose the command there immediately.',
    }),
    skipPhase1Row({
      name: 'three commands, one after the other',
      attempt: firstAttempt,
      commands: [a, b, c],
      because:
        'The promises cover all slots. Each command takes the next slot and needs only one round of accept ' +
        'requests.',
    }),
    skipPhase1Row({
      name: "S2's promise reported slots 1 and 2",
      attempt: firstAttempt,
      votes: { S2: [slotVote(1, ballot1, a), slotVote(2, ballot1, b)] },
      open: [a, b],
      commands: [c],
      because: 'Slots 1 and 2 are taken: a new command goes after them.',
    }),
    skipPhase1Row({
      name: 'slots 1 to 3 are known to be chosen',
      attempt: threeChosen,
      commands: [b, c],
      because: 'The first free slot is 4.',
    }),
  ]);
}

// Leadership.

const isNotLeader: Check = (outcomes) => {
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

const hasSteppedDown: Check = (outcomes) =>
  outcomes.at(-1)?.state.role === 'leader'
    ? {
        kind: 'still-leader',
        message: "the server's role is leader; expected it to step down",
        wrong: wrong.state('role'),
      }
    : undefined;
const isLeader: Check = (outcomes) =>
  outcomes.at(-1)?.state.role === 'leader'
    ? undefined
    : plainProblem(`the server's role is ${outcomes.at(-1)?.state.role}; expected leader`, wrong.state('role'));

/**
 * Returns the distinct decide messages that the solution sends as leader once `chosen` is chosen in the first slots.
 */
async function decisionsOf(
  attempt: BallotAttempt,
  lastCalls: readonly Call[],
  chosen: readonly Command[],
  open: readonly Command[] = [],
): Promise<readonly Decide[]> {
  const calls = [
    ...electionCalls(attempt),
    ...[...chosen, ...open].map(propose),
    ...chosen.map((v, i) => accepted('S2', attempt.n, i + 1, v)),
    ...lastCalls,
  ];
  const outcomes = await results<ReplicaState>({ ...setupOf(attempt), calls, rule: multiPaxosRules.phase1Once });
  const texts = new Set(decidesOf(outcomes).map(({ message }) => canonicalText(message)));
  return [...texts].map((text) => JSON.parse(text) as Decide);
}

/** If phase 1 runs in batches, a promise for one batch must not count for the next. */
async function checkLatePromiseForBatch(): Promise<void> {
  const attempt = await startBallot(highPromise);
  const lastSlot = attempt.prepares.at(-1)?.toSlot ?? Infinity;
  // Filling a larger batch would make the row slow.
  if (lastSlot > 100) return;
  const votes = Array.from({ length: lastSlot }, (_, i) => slotVote(i + 1, ballot1, a));
  await table<ReplicaState>({
    rule: multiPaxosRules.prepareAll,
    rows: [
      {
        ...setupOf(attempt),
        name: "S2 reports a vote in every slot of the first batch, and S3's promise for that batch arrives late",
        calls: [...electionCalls(attempt, { S2: votes }), ...promises(attempt, 'S3'), propose(b)],
        check: (outcomes) => {
          const early = acceptsOf(outcomes).find(({ message }) => !covers(attempt.prepares, message.slot));
          return (
            early &&
            plainProblem(
              `it has proposed in slot ${early.message.slot}, which no peer's promise covers`,
              wrong.effect(early, undefined, outcomes),
            )
          );
        },
        because: 'A promise reports only the votes in its own batch. A later slot may already have a chosen value.',
      },
    ],
  });
}

/** Builds rows in which one request both deposes the server and needs its reply as an acceptor. */
async function deposedAcceptorRows(): Promise<readonly ReplicaRow[]> {
  const attempt = await startBallot();
  const requests = [
    { request: 'a prepare', call: prepare(highBallot), returns: { type: 'promise', n: highBallot } },
    {
      request: 'an accept request',
      call: accept(highBallot, 1, b),
      returns: { type: 'accepted', n: highBallot, slot: 1 },
    },
  ];
  return requests.map(({ request, call, returns }) => ({
    ...setupOf(attempt),
    name: `a new leader must answer ${request} with a higher ballot`,
    calls: [...electionCalls(attempt), call],
    returns,
    because: 'A leader is an acceptor too. The request that makes it step down must still get its promise or vote.',
  }));
}

test('leads with a majority of promises until it sees a higher ballot', async () => {
  const firstAttempt = await startBallot();
  const fourServerAttempt = await startBallot({}, [...threeServers, 'S4']);
  const fiveServerAttempt = await startBallot({}, fiveServers);
  const largeClusterAttempts = await startInLargeClusters();
  const [secondAttempt, secondAttemptOfFive] = [
    await startBallot({ promised: roundOf(4, 'S1') }),
    await startBallot({ promised: roundOf(4, 'S1') }, fiveServers),
  ];
  const earlier = { prepares: secondAttempt.prepares, n: roundOf(4, 'S1') };
  const retryOfFive = await startBallot({}, fiveServers, [startPrepare, ...promises(fiveServerAttempt, 'S2')]);
  const deposedRow = (name: string, call: Call): ReplicaRow => ({
    ...setupOf(firstAttempt),
    name,
    calls: [...electionCalls(firstAttempt), call],
    check: hasSteppedDown,
    because:
      'A leader that sees a higher ballot must step down. To propose again, it needs a new ballot and new promises.',
  });
  const staysLeaderRow = (name: string, call: Call): ReplicaRow => ({
    ...setupOf(firstAttempt),
    name,
    calls: [...electionCalls(firstAttempt), call],
    check: isLeader,
    because: 'A majority has promised, so the server must lead until it sees a ballot higher than its own.',
  });
  await table<ReplicaState>({
    rule: multiPaxosRules.leadership,
    rows: [
      {
        ...setupOf(firstAttempt),
        name: 'one of the two peers promises',
        calls: electionCalls(firstAttempt),
        check: isLeader,
        because: "The server's own promise counts too, which makes a majority of the three servers.",
      },
      {
        ...setupOf(fiveServerAttempt),
        name: 'two of the four peers promise',
        calls: electionCalls(fiveServerAttempt),
        check: isLeader,
        because: "The server's own promise counts too, which makes a majority of the five servers.",
      },
      ...largeClusterAttempts.flatMap((attempt): ReplicaRow[] => {
        const others = attempt.servers.slice(1);
        const needed = others.length / 2;
        return [
          {
            ...setupOf(attempt),
            name: `${needed} of the ${others.length} peers promise`,
            calls: electionCalls(attempt),
            check: isLeader,
            because: `The server's own promise counts too, which makes a majority of the ${attempt.servers.length} servers.`,
          },
          {
            ...setupOf(attempt),
            name: `${needed - 1} of the ${others.length} peers promise`,
            tags: ['too-few-promises'],
            calls: [startPrepare, ...others.slice(1, needed).flatMap((from) => promises(attempt, from))],
            check: isNotLeader,
            because: `The server needs promises from a majority of the ${attempt.servers.length} servers. It has too few, even with its own promise.`,
          },
        ];
      }),
      {
        ...setupOf(firstAttempt),
        name: 'no peer has promised yet',
        calls: [startPrepare],
        check: isNotLeader,
        because: "The server's own promise is not a majority.",
      },
      {
        ...setupOf(fiveServerAttempt),
        name: 'one of the four peers promises, and its promise is duplicated',
        calls: [startPrepare, ...promises(fiveServerAttempt, 'S2'), ...promises(fiveServerAttempt, 'S2')],
        check: isNotLeader,
        because: 'A duplicate promise counts once.',
      },
      {
        ...setupOf(fourServerAttempt),
        name: 'one of the three peers promises',
        calls: [startPrepare, ...promises(fourServerAttempt, 'S2')],
        check: isNotLeader,
        because: 'Two out of four is not a majority.',
      },
      {
        ...setupOf(secondAttempt),
        name: "a promise arrives for one of the server's earlier ballots",
        tags: ['stale-promise'],
        calls: [startPrepare, ...promises(earlier, 'S2')],
        check: isNotLeader,
        because: "S2's promise is for a different ballot, so it doesn't count.",
      },
      {
        ...setupOf(secondAttemptOfFive),
        name: 'one of the four peers promises an earlier ballot, and another promises the current one',
        calls: [startPrepare, ...promises(earlier, 'S2'), ...promises(secondAttemptOfFive, 'S3')],
        check: isNotLeader,
        because: 'Only S3 and this server have promised the current ballot.',
      },
      {
        ...setupOf(fiveServerAttempt),
        name: 'one of the four peers promises just before the next election, and another promises the new ballot',
        tags: ['stale-promise'],
        calls: [
          startPrepare,
          ...promises(fiveServerAttempt, 'S2').map(overlapping),
          startPrepare,
          ...promises(retryOfFive, 'S3'),
        ],
        check: isNotLeader,
        because: 'Each ballot needs its own promises. Only S3 and this server have promised the current one.',
      },
      {
        ...setupOf(firstAttempt),
        name: 'the candidate sees a higher ballot before the promises arrive',
        tags: ['candidate-saw-higher'],
        calls: [startPrepare, seeBallot(highBallot), ...promises(firstAttempt, 'S2'), ...promises(firstAttempt, 'S3')],
        check: isNotLeader,
        because:
          'The server must abandon its ballot when it sees a higher ballot. The other servers may have promised the higher ballot by now.',
      },
      {
        ...setupOf(firstAttempt),
        name: 'the candidate gets a prepare with a higher ballot before the promises arrive',
        tags: ['candidate-promised-higher'],
        calls: [startPrepare, prepare(highBallot), ...promises(firstAttempt, 'S2'), ...promises(firstAttempt, 'S3')],
        check: isNotLeader,
        because: 'The server must promise the higher ballot, and can then no longer lead with its own ballot.',
      },
      tagged(
        'higher-ballot-seen',
        deposedRow('a leader sees a higher ballot through onBallot, for example from a nack', seeBallot(highBallot)),
      ),
      tagged('higher-prepare', deposedRow('a leader gets a prepare with a higher ballot', prepare(highBallot))),
      tagged(
        'higher-accept',
        deposedRow('a leader gets an accept request with a higher ballot', accept(highBallot, 1, a)),
      ),
      staysLeaderRow("onBallot reports the leader's own ballot", seeBallot(firstAttempt.n)),
      staysLeaderRow('a leader gets a prepare with a lower ballot', prepare(roundOf(0, 'S2'))),
    ],
  });
  await checkLatePromiseForBatch();
  await table({ rule: multiPaxosRules.acceptance, rows: await deposedAcceptorRows() });
});

// The acceptor.

const acceptanceRow = (
  name: string,
  state: Partial<ReplicaState>,
  before: readonly Call[],
  [n, slot, v]: readonly [Ballot, Slot, Command],
  because: string,
): ReplicaRow => ({
  ...threeServerDefaults,
  name,
  state,
  calls: [...before, accept(n, slot, v)],
  returns: { type: 'accepted', n, slot },
  leaves: { promised: n },
  check: (outcomes) => {
    const last = outcomes.at(-1);
    const storedVote = last?.state.accepted[slot];
    if (canonicalText(storedVote) !== canonicalText(vote(n, v)))
      return {
        kind: 'wrong-vote',
        message: describeDifferences(`state.accepted[${slot}]`, storedVote, vote(n, v)),
        wrong: wrong.state('accepted', slot),
      };
    const kinds = last?.effects.map(({ kind }) => kind) ?? [];
    return kinds.includes('persist') && kinds.indexOf('persist') < kinds.indexOf('answer')
      ? undefined
      : plainProblem('it did not write the accepted value to disk before replying', wrong.disk('accepted', slot));
  },
  because,
  explains: ['result', 'state', 'wrong-vote'],
});

/** Builds rows in which a leader and a candidate with ballot 5.S1 see the ballot `n`. */
function seenBallotRows(tag: string, event: string, n: Ballot, callWith: (n: Ballot) => Call): readonly ReplicaRow[] {
  const own = roundOf(5, 'S1');
  const isHigher = orderOf(n, own) > 0;
  return (['leader', 'candidate'] as const).map((role) => ({
    ...threeServerDefaults,
    name: `a ${role} with ballot ${ballotText(own)} ${event} ballot ${ballotText(n)}`,
    tags: [tag],
    state: { role, ballot: own, promised: own },
    // A design may throw here, because it misses the private data that its startPrepare creates. Step 4 tests it then.
    calls: [{ ...callWith(n), catchesError: true }],
    ...(!isHigher && { leaves: { role, ballot: own, promised: own } }),
    check: ([outcome]) => {
      if (!isHigher || !outcome || outcome.result === 'refused') return undefined;
      return keepsLeading(outcome.state, n)
        ? {
            kind: 'still-leader',
            message: `the server's role is ${outcome.state.role}; expected follower`,
            wrong: wrong.state('role'),
          }
        : undefined;
    },
    because: isHigher
      ? 'A candidate or leader that sees a higher ballot must become a follower.'
      : 'Only a higher ballot changes the promise or the role.',
  }));
}

/** Builds a row in which a prepare for a higher ballot interrupts `call`. */
const overtakenByPrepareRow = (name: string, call: Call): ReplicaRow => ({
  ...threeServerDefaults,
  name,
  self: 'S2',
  calls: [overlapping(call), prepare(highBallot)],
  leaves: { promised: highBallot },
  because: 'The server must keep the higher promise. state.promised may rise during an await, and must never fall.',
});

test('keeps one vote per slot, and steps down for a higher ballot', async () => {
  await table<ReplicaState>({
    rule: multiPaxosRules.acceptance,
    rows: [
      acceptanceRow(
        'the acceptor has promised this ballot',
        { promised: ballot2 },
        [],
        [ballot2, 1, a],
        'An acceptor accepts the ballot that it has promised.',
      ),
      acceptanceRow(
        'the acceptor has made no promise',
        {},
        [],
        [ballot2, 3, a],
        'An acceptor that has made no promise can accept any ballot.',
      ),
      acceptanceRow(
        'the acceptor has accepted a value in another slot',
        { promised: ballot2, accepted: { 1: vote(ballot2, a) } },
        [],
        [ballot2, 2, b],
        'An acceptor stores a separate accepted value for each slot.',
      ),
      acceptanceRow(
        'the acceptor has accepted a lower ballot in this slot',
        { promised: ballot2, accepted: { 1: vote(ballot1, a) } },
        [],
        [ballot2, 1, b],
        'A higher ballot replaces a lower one.',
      ),
      acceptanceRow(
        'the acceptor has accepted the same value under a lower ballot',
        { promised: ballot2, accepted: { 1: vote(ballot1, a) } },
        [],
        [ballot2, 1, a],
        'The vote gets the new ballot, even if its value is the same.',
      ),
      acceptanceRow(
        'an accept request with a higher ballot arrives for a later slot',
        { promised: ballot1, accepted: { 1: vote(ballot1, a) } },
        [],
        [ballot2, 2, b],
        'An acceptor may always accept a higher ballot. The acceptor then also promises that ballot for all slots.',
      ),
      rejectionRow({
        name: 'the acceptor has promised a higher ballot',
        state: { promised: ballot2 },
        calls: [accept(ballot1, 1, a)],
        promised: ballot2,
        accepted: {},
        because: 'An acceptor must reject a ballot lower than the one it has promised.',
      }),
      rejectionRow({
        name: 'an accept request with a higher ballot came first, for another slot',
        calls: [accept(ballot2, 5, b), accept(ballot1, 1, a)],
        promised: ballot2,
        accepted: { 5: vote(ballot2, b) },
        because: 'An acceptor that accepts a ballot also promises that ballot. The promise covers all slots.',
      }),
      rejectionRow({
        name: 'a prepare with a higher ballot came first, and covered only later slots',
        calls: [prepare(ballot2, 5), accept(ballot1, 1, a)],
        promised: ballot2,
        accepted: {},
        because: 'An acceptor keeps a single promised ballot, which applies to all slots.',
      }),
    ],
  });
  await table({
    rule: multiPaxosRules.leadership,
    rows: [
      ...[highBallot, roundOf(5, 'S1'), ballot1].flatMap((n) =>
        seenBallotRows(n === highBallot ? 'higher-ballot-seen' : 'no-higher-ballot', 'sees', n, seeBallot),
      ),
      ...seenBallotRows('higher-prepare', 'gets a prepare for', highBallot, prepare),
      ...seenBallotRows('higher-accept', 'gets an accept request for', highBallot, (n) => accept(n, 1, a)),
    ],
  });
  await simulateAll({
    scenarios: [acceptorCrashes, prepareDuringWrite],
    checkers: ['SLOT-DUR', 'SLOT-PROMISE-MONO'],
    seeds: 1,
  });
  await sample(executionTarget(ordinaryClients, 1), 8);
  await table({
    rule: multiPaxosRules.acceptance,
    rows: [overtakenByPrepareRow('the server sees a ballot, and a higher prepare arrives at once', seeBallot(ballot2))],
  });
});

// Executing.

test('executes chosen commands in slot order', () =>
  table<ReplicaState>({
    rule: multiPaxosRules.inOrder,
    rows: [
      executedRow({
        name: 'slot 1 is chosen',
        calls: [learn(1, write('a'))],
        results: [ok()],
        because: 'A chosen slot is executed as soon as all earlier slots have been executed.',
      }),
      executedRow({
        name: 'slot 2 is chosen, but slot 1 is still open',
        calls: [learn(2, write('b', 'c2'))],
        results: [],
        because: 'Slot 1 has to be executed first.',
      }),
      executedRow({
        name: 'slot 2 is chosen, and then slot 1',
        calls: [learn(2, write('b', 'c2')), learn(1, write('a'))],
        results: [ok(), ok()],
        because: 'Slots may be chosen in any order, but they are executed in slot order.',
      }),
      executedRow({
        name: 'slots are chosen in the order 4, 2, 3, 1',
        calls: [learn(4, read('c3')), learn(2, write('b', 'c2')), learn(3, read('c4')), learn(1, write('a'))],
        results: [ok(), ok(), ok('b'), ok('b')],
        because: 'As soon as the server learns slot 1, it can execute all four slots.',
      }),
      executedRow({
        name: 'the server learns the same slot three times',
        calls: [learn(1, write('a')), learn(1, write('a')), learn(2, read('c2')), learn(1, write('a'))],
        results: [ok(), ok('a')],
        because: 'A slot is executed once, even if its decision arrives twice.',
      }),
      executedRow({
        name: 'some slots hold no-ops',
        calls: [learn(1, noop), learn(2, write('a')), learn(3, noop), learn(4, noop), learn(5, read('c2'))],
        results: [undefined, ok(), undefined, undefined, ok('a')],
        because: 'A no-op changes nothing, but occupies a slot like any other command.',
      }),
    ],
  }));

test('executes a request once, even if it is chosen in several slots', async () => {
  await table<ReplicaState>({
    rule: multiPaxosRules.once,
    rows: [
      tagged(
        'duplicate-request',
        executedRow({
          name: 'the same request is chosen in two slots',
          calls: [
            learn(1, write('a', 'c1', 1)),
            learn(2, swap('a', 'b', 'c1', 2)),
            learn(3, swap('a', 'b', 'c1', 2)),
            learn(4, read('c2')),
          ],
          results: [ok(), ok(), ok(), ok('b')],
          because: 'A duplicate request is not executed again. It returns the original result.',
        }),
      ),
      tagged(
        'duplicate-request',
        executedRow({
          name: "the same request is chosen in two slots, with another client's request between them",
          calls: [
            learn(1, write('a', 'c1', 1)),
            learn(2, write('b', 'c2', 1)),
            learn(3, write('a', 'c1', 1)),
            learn(4, read('c3')),
          ],
          results: [ok(), ok(), ok(), ok('b')],
          because: "Executing the retry would overwrite the other client's later change.",
        }),
      ),
      tagged(
        'failed-request',
        executedRow({
          name: 'a request that fails is chosen in two slots',
          calls: [
            learn(1, write('a', 'c1', 1)),
            learn(2, swap('b', 'c', 'c2', 1)),
            learn(3, write('b', 'c1', 2)),
            learn(4, swap('b', 'c', 'c2', 1)),
            learn(5, read('c3')),
          ],
          results: [ok(), { ok: false }, ok(), { ok: false }, ok('b')],
          because: 'A retry of a failed request returns the original failure.',
        }),
      ),
      tagged(
        'duplicate-request',
        executedRow({
          name: "a duplicate of a client's older request is chosen after its newer request",
          calls: [
            learn(1, write('a', 'c1', 1)),
            learn(2, write('b', 'c1', 2)),
            learn(3, write('a', 'c1', 1)),
            learn(4, read('c2')),
          ],
          results: [ok(), ok(), undefined, ok('b')],
          because: "Request 1 must be executed in slot 1, and not again after the client's request 2.",
        }),
      ),
      tagged(
        'duplicate-request',
        executedRow({
          name: "duplicates of a client's older request and then of its latest request are chosen",
          calls: [
            write('a', 'c1', 1),
            swap('a', 'b', 'c1', 2),
            write('a', 'c1', 1),
            swap('a', 'b', 'c1', 2),
            read('c2'),
          ].map((command, i) => learn(i + 1, command)),
          results: [ok(), ok(), undefined, ok(), ok('b')],
          because:
            'The late duplicate of request 1 must not change the session. The session must keep request 2 ' +
            'and its result.',
        }),
      ),
      executedRow({
        name: 'a client sends seq 9 and then seq 10',
        calls: [learn(1, write('a', 'c1', 9)), learn(2, write('b', 'c1', 10)), learn(3, read('c2'))],
        results: [ok(), ok(), ok('b')],
        because: 'seq 10 is higher than seq 9, so this is a new request.',
      }),
      executedRow({
        name: 'two clients use the same seq',
        calls: [learn(1, write('a', 'c1', 1)), learn(2, write('b', 'c2', 1)), learn(3, read('c3', 1))],
        results: [ok(), ok(), ok('b')],
        because: 'Sequence numbers are per client.',
      }),
      executedRow({
        name: 'two commands have no clientId and no seq',
        calls: [learn(1, { op: 'put', key: 'x', value: 'a' }), learn(2, { op: 'get', key: 'x' })],
        results: [ok(), ok('a')],
        because: 'A command without clientId and seq is never a duplicate.',
      }),
      executedRow({
        name: 'request 11 of c1, and request 1 of c11',
        calls: [learn(1, write('a', 'c1', 11)), learn(2, write('b', 'c11', 1)), learn(3, read('c3'))],
        results: [ok(), ok(), ok('b')],
        because: 'These are different requests, even though clientId and seq look the same when concatenated.',
      }),
      executedRow({
        name: 'a client sends the same command twice, with different seq values',
        calls: [
          learn(1, write('a', 'c1', 1)),
          learn(2, write('b', 'c2', 1)),
          learn(3, write('a', 'c1', 2)),
          learn(4, read('c3')),
        ],
        results: [ok(), ok(), ok(), ok('a')],
        because: 'These are two different requests, so both must be executed.',
      }),
    ],
  });
  await sample(executionTarget(ordinaryClients, 1, { seesBallots: false }), 8);
});

// Acceptances and decisions are tied to their ballot.

const deliverDecide = (decide: Decide): Call => ({ call: 'onDecide', with: decide, mayWait: true });
const tenCommands = Array.from({ length: 10 }, (_, i) => write(`v${i + 1}`, 'c1', i + 1));

/** Requires the slot to be either unlearned or learned as `v`. */
const learnsNoOtherValue =
  (slot: Slot, v: Command): Check =>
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

const learnsExactly =
  (slot: Slot, v: Command): Check =>
  (outcomes) =>
    slot in (outcomes.at(-1)?.state.chosen ?? {})
      ? learnsNoOtherValue(slot, v)(outcomes)
      : plainProblem(`it has not learned that slot ${slot} is chosen`, wrong.state('chosen', slot));

/**
 * Fails if a decide message of ballot `n` makes followers learn a value other than `v` in slot 1. A `chosenUpTo` that
 * covers slot 1 would do that, because the followers accepted `ownProposal` in ballot `n`.
 */
const announcesOnly =
  (n: Ballot, ownProposal: Command, v: Command): Check =>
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

/** `lastCalls` end the leader's work in each row. They hold a heartbeat from step 6 on. */
async function checkLearning(lastCalls: readonly Call[]): Promise<void> {
  const firstAttempt = await startBallot();
  const fourServerAttempt = await startBallot({}, [...threeServers, 'S4']);
  const fiveServerAttempt = await startBallot({}, fiveServers);
  const largeClusterAttempts = await startInLargeClusters();
  const decidesUpTo9 = (await decisionsOf(firstAttempt, lastCalls, tenCommands.slice(0, 9), tenCommands.slice(9))).map(
    deliverDecide,
  );
  const decisions = await decisionsOf(firstAttempt, lastCalls, [a]);
  const decideCalls = decisions.map(deliverDecide);
  const followerRow = (name: string, storedVote: Vote, because: string): ReplicaRow => ({
    name,
    self: 'S3',
    servers: threeServers,
    state: {
      promised: orderOf(storedVote.n, firstAttempt.n) > 0 ? storedVote.n : firstAttempt.n,
      accepted: { 1: storedVote },
    },
    calls: decideCalls,
    check: learnsNoOtherValue(1, a),
    because,
  });
  // S1 leads for the second time. The first time, S2 accepted "a" in slot 1.
  const secondAttempt = await startBallot({}, fiveServers, [
    ...electionCalls(fiveServerAttempt),
    propose(a),
    accepted('S2', fiveServerAttempt.n, 1, a),
    seeBallot(highBallot),
  ]);
  const secondElection = electionCalls(secondAttempt, { S2: [slotVote(1, fiveServerAttempt.n, a)] });
  // A leader may hold slot 2 back until slot 1 is chosen, and an acceptance can only be delivered for a proposed slot.
  const twoCommands = [...electionCalls(fiveServerAttempt), propose(a), propose(b)];
  const proposesBothSlots = acceptsOf(
    await results<ReplicaState>({
      ...setupOf(fiveServerAttempt),
      calls: twoCommands,
      rule: multiPaxosRules.phase1Once,
    }),
  ).some(({ message }) => message.slot === 2);
  const quorumRow = (
    name: string,
    votes: readonly Call[],
    isChosen: boolean,
    because: string,
    before: readonly Call[] = [...electionCalls(fiveServerAttempt), propose(a)],
  ): ReplicaRow => ({
    ...setupOf(fiveServerAttempt),
    name,
    calls: [...before, ...votes, ...lastCalls],
    check: (outcomes) => {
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
    },
    because,
  });
  await table<ReplicaState>({
    rule: multiPaxosRules.underItsBallot,
    rows: [
      ...(decideCalls.length === 0
        ? []
        : [
            tagged(
              'other-value-accepted',
              followerRow(
                'a follower gets a decide message, but has accepted a different value under a lower ballot',
                vote(roundOf(0, 'S2'), b),
                "The leader's decision refers to values accepted under its ballot. This follower accepted its value under a different ballot.",
              ),
            ),
            tagged(
              'other-value-accepted',
              followerRow(
                'a follower gets a decide message, but has accepted a different value under a higher ballot',
                vote(highBallot, b),
                "The leader's decision refers to values accepted under its ballot. This follower accepted its value under a different ballot.",
              ),
            ),
            {
              ...threeServerDefaults,
              name: 'a follower gets a decide message for the value that it has accepted',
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
                  : undefined) satisfies Check,
              because:
                'Slot 10 is not chosen, so the leader must not announce it, and the follower must not record it.',
            },
          ]),
      tagged(
        'counts-five-servers',
        quorumRow(
          'two of the four peers accept',
          [accepted('S2', fiveServerAttempt.n, 1, a), accepted('S5', fiveServerAttempt.n, 1, a)],
          true,
          "The leader's own acceptance counts too, which makes a majority of the five servers.",
        ),
      ),
      ...[['S2'], ['S2', 'S4']].map((voters) => ({
        ...quorumRow(
          `${voters.length} of the three peers accept${voters.length === 1 ? 's' : ''}`,
          voters.map((from) => accepted(from, fourServerAttempt.n, 1, a)),
          voters.length > 1,
          `The leader's own acceptance counts too, which makes ${voters.length === 1 ? 'only half' : 'a majority'} of the four servers.`,
          [...electionCalls(fourServerAttempt), propose(a)],
        ),
        ...setupOf(fourServerAttempt),
      })),
      ...largeClusterAttempts.flatMap((attempt) => {
        const { n, servers } = attempt;
        const others = servers.slice(1);
        const needed = others.length / 2;
        const before = [...electionCalls(attempt), propose(a)];
        const votes = others.map((from) => accepted(from, n, 1, a));
        return [
          {
            ...quorumRow(
              `${needed} of the ${others.length} peers accept`,
              votes.slice(0, needed),
              true,
              `The leader's own acceptance counts too, which makes a majority of the ${servers.length} servers.`,
              before,
            ),
            ...setupOf(attempt),
          },
          {
            ...quorumRow(
              `${needed - 1} of the ${others.length} peers accept`,
              votes.slice(1, needed),
              false,
              `Even including the leader, less than a majority of the ${servers.length} servers has accepted.`,
              before,
            ),
            ...setupOf(attempt),
          },
        ];
      }),
      tagged(
        'counts-five-servers',
        quorumRow(
          'one of the four peers accepts, and its reply is duplicated',
          [accepted('S2', fiveServerAttempt.n, 1, a), accepted('S2', fiveServerAttempt.n, 1, a)],
          false,
          'Duplicate replies from one server count once.',
        ),
      ),
      tagged(
        'counts-five-servers',
        quorumRow(
          "one of the four peers accepts, and then another's reply for an older ballot arrives",
          [accepted('S2', fiveServerAttempt.n, 1, a), accepted('S3', roundOf(0, 'S1'), 1, a)],
          false,
          'Count acceptances separately for each ballot.',
        ),
      ),
      quorumRow(
        'a reply for an older ballot arrives, and then one of the four peers accepts the current ballot',
        [accepted('S3', roundOf(0, 'S1'), 1, a), accepted('S2', fiveServerAttempt.n, 1, a)],
        false,
        'Count acceptances separately for each ballot, in whatever order they arrive.',
      ),
      ...(proposesBothSlots
        ? [
            tagged(
              'counts-five-servers',
              quorumRow(
                'one of the four peers accepts slot 1, and another accepts slot 2',
                [accepted('S2', fiveServerAttempt.n, 1, a), accepted('S3', fiveServerAttempt.n, 2, b)],
                false,
                'Count acceptances separately for each slot.',
                twoCommands,
              ),
            ),
            {
              ...setupOf(fiveServerAttempt),
              name: 'a leader learns that a different value was chosen in slot 1, and then gets a majority in slot 2',
              tags: ['chosen-elsewhere'],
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
      tagged(
        'counts-five-servers',
        quorumRow(
          "one of the four peers accepts the current ballot, and another accepted this leader's earlier ballot",
          [accepted('S3', secondAttempt.n, 1, a)],
          false,
          "Acceptances of this server's earlier ballot don't count for its current ballot.",
          secondElection,
        ),
      ),
      tagged(
        'counts-five-servers',
        quorumRow(
          'the server is leader for the second time, and two of the four peers accept',
          [accepted('S3', secondAttempt.n, 1, a), accepted('S4', secondAttempt.n, 1, a)],
          true,
          "The leader's own acceptance counts too, which makes a majority of the five servers.",
          secondElection,
        ),
      ),
      {
        ...setupOf(firstAttempt),
        name: 'a leader learns that a different value was chosen in a slot where it has a pending proposal',
        tags: ['chosen-elsewhere'],
        calls: [...electionCalls(firstAttempt), propose(a), learn(1, b), ...lastCalls],
        check: announcesOnly(firstAttempt.n, a, b),
        because:
          'That value was chosen under another ballot. If this leader announced the slot under its own ballot, ' +
          'its followers would treat the pending proposal as chosen.',
      },
    ],
  });
  if (decisions.length === 0) return;
  await table({
    rule: multiPaxosRules.leadership,
    rows: decisions.slice(0, 1).map((decide): ReplicaRow => ({
      ...setupOf(firstAttempt),
      name: 'a leader gets a decide message with a higher ballot',
      tags: ['higher-decide'],
      calls: [...electionCalls(firstAttempt), deliverDecide({ ...decide, n: highBallot })],
      check: hasSteppedDown,
      because: 'The ballot of an announcement counts as seen, so the leader must step down.',
    })),
  });
}

/** Skips a leader that holds slot 2 back until slot 1 is chosen, because no peer can then accept slot 2 first. */
async function checkVoteFillsGap(attempt: BallotAttempt): Promise<void> {
  const rule = multiPaxosRules.underItsBallot;
  const twoCommands = [...electionCalls(attempt), propose(a), propose(b)];
  const sent = acceptsOf(await results<ReplicaState>({ ...setupOf(attempt), calls: twoCommands, rule }));
  if (!sent.some(({ message }) => message.slot === 2)) return;
  const votesFor = (slot: Slot, v: Command): readonly Call[] =>
    ['S2', 'S3'].map((from) => accepted(from, attempt.n, slot, v));
  await table<ReplicaState>({
    rule,
    rows: [
      {
        ...setupOf(attempt),
        name: 'two of the four peers accept slot 2, and then slot 1',
        calls: [...twoCommands, ...votesFor(2, b), ...votesFor(1, a)],
        leaves: { lastApplied: 2 },
        because:
          'Both slots have a majority. The vote that chooses slot 1 also fills the gap, so the leader must execute both.',
      },
    ],
  });
}

test('learns a value only when a majority accepts it under one ballot', async () => {
  await checkLearning([]);
  await table({ rule: multiPaxosRules.slotChoice, rows: await takeoverRows(takeoverRow) });
  await table({ rule: multiPaxosRules.phase1Once, rows: await skipPhase1Rows() });
  const attempt = await startBallot({}, fiveServers);
  await table<ReplicaState>({
    rule: multiPaxosRules.underItsBallot,
    rows: [
      {
        ...setupOf(attempt),
        name: 'the votes of two of the four peers arrive at once',
        calls: [
          ...electionCalls(attempt),
          propose(a),
          overlapping(accepted('S2', attempt.n, 1, a)),
          accepted('S3', attempt.n, 1, a),
        ],
        check: learnsExactly(1, a),
        because:
          "Both votes count, even if one arrives during an await. With the leader's own vote, they make a majority.",
      },
    ],
  });
  const [decide] = await decisionsOf(await startBallot(), [], [a]);
  if (decide)
    await table({
      rule: multiPaxosRules.acceptance,
      rows: [overtakenByPrepareRow('a decide message and a higher prepare arrive at once', deliverDecide(decide))],
    });
  await checkVoteFillsGap(attempt);
});

test('resends and announces only safe values with a heartbeat', async () => {
  await checkLearning([heartbeat]);
  const firstAttempt = await startBallot(highPromise);
  // S1 proposed "a" in slot 1, but another leader has since had "b" chosen there.
  const deposed = await startBallot(highPromise, threeServers, [
    ...electionCalls(firstAttempt),
    propose(a),
    prepare(highBallot),
    learn(1, b),
  ]);
  await table<ReplicaState>({
    rule: multiPaxosRules.slotChoice,
    rows: [
      {
        ...setupOf(deposed),
        name: 'the server becomes leader again, and a different value was chosen in the slot that it left open',
        calls: [...electionCalls(deposed, { S2: [slotVote(1, highBallot, b)] }), heartbeat],
        check: (outcomes) => {
          const stale = acceptsOf(outcomes).find(
            ({ message }) =>
              orderOf(message.n, deposed.n) === 0 &&
              message.slot === 1 &&
              canonicalText(message.v) !== canonicalText(b),
          );
          return (
            stale &&
            plainProblem(
              `it has proposed ${canonicalText(stale.message.v)} in slot 1, where ${canonicalText(b)} is chosen`,
              wrong.effect(stale, 'v', outcomes),
            )
          );
        },
        because:
          '"b" is chosen in slot 1. The leader must propose no other value there, even one that it proposed under its old ballot.',
      },
      {
        ...setupOf(firstAttempt),
        name: 'a proposal has no vote from a peer after three heartbeats',
        calls: [...electionCalls(firstAttempt), propose(a), heartbeat, heartbeat, heartbeat],
        check: (outcomes) => {
          const expected = { n: firstAttempt.n, slot: 1, v: a };
          for (const sent of acceptsOf(outcomes)) {
            const { n, slot, v } = sent.message;
            const difference = describeDifferences('request', { n, slot, v }, expected);
            if (difference !== '')
              return plainProblem(
                difference,
                wrong.effect(sent, differingFieldPath(sent.message, expected)[0], outcomes),
              );
          }
          return undefined;
        },
        because: 'A resent accept request has the same ballot, slot and value as the first.',
      },
      {
        ...setupOf(firstAttempt),
        name: "during a heartbeat, a newer leader's accept request arrives for the slot of a pending proposal",
        calls: [...electionCalls(firstAttempt), propose(a), overlapping(heartbeat), accept(highBallot, 1, b)],
        check: (outcomes) => checkOneValuePerSlot(outcomes, 'v'),
        because: 'A slot must not get two values under one ballot. state.accepted may change during an await.',
      },
    ],
  });
});
