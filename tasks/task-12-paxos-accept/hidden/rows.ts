import { canonicalText, overlapping, persistsBeforeReply, wrong, type Call, type Row } from '#harness/suite';
import type { AcceptorState, Ballot, Plain, ProposerState } from '#tasks/task-12-paxos-accept';
import { accept, atC1, ballot, fiveAcceptors, startAcceptCalls, threeAcceptors, toPromises } from './calls.ts';
import type { ReportedVote, Vote } from './calls.ts';
import { announces, rejectsAccept, sendsAccepts } from './checks.ts';

type ProposerRow = Row<ProposerState>;
type AcceptorRow = Row<AcceptorState>;

export const falsyTags = (value: Plain): readonly string[] => (value ? [] : ['falsy-value']);

interface ChoiceCase extends Pick<Row, 'name' | 'tags' | 'because'> {
  /** Defaults to 'own'. */
  readonly ownValue?: Plain;
  readonly reported: readonly ReportedVote[];
  readonly chooses: Plain;
}

/** Given the votes that the promises report, chooseValue must return `chooses`. */
export function choiceRow({ ownValue = 'own', reported, chooses, ...row }: ChoiceCase): ProposerRow {
  return {
    ...atC1,
    ...row,
    // With only three acceptors, two votes in one ballot would already have chosen its value.
    servers: reported.length > 2 ? fiveAcceptors : threeAcceptors,
    state: { proposal: { v: ownValue }, ballot: ballot(20) },
    calls: [{ call: 'chooseValue', with: toPromises(reported) }],
    returns: chooses,
    // `returns: {}` matches any object, which is enough here: the competing values are strings.
    ...(canonicalText(chooses) === '{}' && { check: () => undefined }),
  };
}

interface ProposalCase extends Pick<Row, 'name' | 'tags' | 'servers' | 'because'> {
  readonly lastBallot?: Ballot;
  /** These votes must not prove that a value is already chosen. */
  readonly reported: readonly ReportedVote[];
  readonly proposes: Plain;
}

/** C1, whose own value is 'own', has promises for ballot 7. startAccept must ask a majority to accept `proposes`. */
export function proposalRow({
  servers = threeAcceptors,
  lastBallot = ballot(7),
  reported,
  proposes,
  ...row
}: ProposalCase): ProposerRow {
  const n = ballot(7);
  return {
    ...atC1,
    ...row,
    servers,
    state: { proposal: { v: 'own' }, ballot: n, lastBallot },
    calls: [{ call: 'startAccept', with: toPromises(reported), mayWait: true }],
    leaves: { chosen: null },
    check: sendsAccepts(servers, n, proposes),
    reasons: { chosen: 'A value is chosen only when a majority has accepted it, not when it is proposed.' },
  };
}

/** An acceptor in `state` gets the calls in `before`, and then a request to accept `v` under ballot `n`. */
interface AcceptCase extends Pick<Row, 'name' | 'tags' | 'because'> {
  readonly state: Partial<AcceptorState>;
  readonly before?: readonly Call[];
  readonly n: Ballot;
  /** Defaults to 'a'. */
  readonly v?: Plain;
}

/** onAccept must record the vote, and repeat it in its reply. */
export const acceptanceRow = ({ before = [], n, v = 'a', ...row }: AcceptCase): AcceptorRow => ({
  ...row,
  calls: [...before, accept(n, v)],
  returns: { type: 'accepted', n, v },
  leaves: { acceptedN: n, acceptedV: v },
  reasons: {
    n: 'The reply repeats the accepted ballot, because the proposer counts votes per ballot.',
    v: 'The reply repeats the accepted value.',
    state:
      'An acceptor records the ballot and the value that it accepts, because every later promise has to report them.',
  },
});

interface RejectionCase extends AcceptCase {
  readonly leaves: Partial<AcceptorState>;
}

/** onAccept must answer with a nack or not at all, and end in the state `leaves`. */
export const rejectionRow = ({ before = [], n, v = 'a', ...row }: RejectionCase): AcceptorRow => ({
  ...row,
  calls: [...before, accept(n, v)],
  check: rejectsAccept(n, v, row.leaves.promised),
  reasons: { n: 'A nack repeats the rejected ballot, so that the proposer can tell which attempt it belongs to.' },
});

/** onAccept must accept the request, and write to disk before it replies. */
export const persistenceRow = (row: Omit<AcceptCase, 'because'>): AcceptorRow => ({
  ...acceptanceRow({
    ...row,
    because: 'Persist an accepted value before replying. Otherwise a crash could lose a chosen value.',
  }),
  check: (outcomes) => {
    const problem = persistsBeforeReply(outcomes);
    return problem && { ...problem, wrong: wrong.disk('acceptedN') };
  },
  explains: ['reply-before-write'],
});

interface VotesCase extends Pick<Row, 'name' | 'tags' | 'servers' | 'because'> {
  readonly votes: readonly Vote[];
  /** Each vote arrives while the call for the previous vote awaits. */
  readonly areOverlapping?: true;
  /** Null if no value may be learned. */
  readonly chosen: { readonly v: Plain } | null;
}

/** onAccepted gets the votes in order. It must record `chosen`, and announce that value exactly once. */
export function votesRow({ servers = threeAcceptors, votes, areOverlapping, chosen, ...row }: VotesCase): ProposerRow {
  return {
    ...atC1,
    ...row,
    servers,
    state: { proposal: { v: 'own' } },
    calls: [
      ...startAcceptCalls(votes, servers),
      ...votes.map(([from, n, v], i) => {
        const call: Call = { call: 'onAccepted', with: { from, n, v }, mayWait: true };
        return areOverlapping && i < votes.length - 1 ? overlapping(call) : call;
      }),
    ],
    leaves: { chosen },
    check: announces(chosen),
    ...(chosen !== null && {
      reasons: { decide: 'The proposer calls ctx.decide with the value exactly once, when it sets state.chosen.' },
    }),
  };
}
