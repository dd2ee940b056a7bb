import { replicasOf, type Call, type Check, type Row } from '#harness/suite';
import type { Plain, ValidatorState } from '#tasks/task-20-tendermint';
import { locks, precommits, started, twoHeights } from './calls.ts';
import { checkDecided, checkInRound, checkPersistedFirst, checkProposed, checkVote } from './checks.ts';
import type { ExpectedVote, MessageType, RowContext } from './checks.ts';

/**
 * What every row has. By default, the validator under test is S4 in a cluster of four. At height 1, S1 proposes in
 * round 0, S2 in round 1 and S3 in round 2.
 */
interface ValidatorCase extends Pick<
  Row<ValidatorState>,
  'name' | 'tags' | 'self' | 'servers' | 'state' | 'leaves' | 'explains' | 'because'
> {
  /** The calls after onStart. */
  readonly calls: readonly (Call | readonly Call[])[];
}

function contextOf({ self = 'S4', servers = replicasOf(4), calls }: ValidatorCase): RowContext {
  return { self, servers, calls: [started, ...calls.flat()] };
}

/** The validator must pass `check`, and must end with the fields in `leaves`. */
export function validatorRow({
  state = {},
  check = () => undefined,
  ...row
}: ValidatorCase & { readonly check?: Check<ValidatorState> }): Row<ValidatorState> {
  return { ...row, ...contextOf(row), state, check };
}

interface ProposalCase extends Omit<ValidatorCase, 'explains'> {
  readonly proposes: {
    readonly round: number;
    /** A value such as `A`, or `a new value` of the validator's own, or `none` for no proposal. */
    readonly value: string;
    /** Defaults to -1. */
    readonly validRound?: number;
  };
}

/** The validator must broadcast the proposal in `proposes`. */
export function proposalRow({
  proposes: { round, value, validRound = -1 },
  ...row
}: ProposalCase): Row<ValidatorState> {
  const expected = value === 'none' ? null : value === 'a new value' ? undefined : value;
  const check = checkProposed(round, expected, validRound, contextOf(row));
  return validatorRow({ ...row, check, explains: ['wrong-proposal'] });
}

interface VoteCase extends ValidatorCase {
  /**
   * A vote is for a value such as `A`, for `nil`, or for `none` if the validator must not vote. `forOneOf` lists
   * the choices where correct designs differ.
   */
  readonly votes: { readonly round: number } & ({ readonly for: string } | { readonly forOneOf: readonly string[] });
}

function voteRow(type: ExpectedVote['type'], { votes, ...row }: VoteCase): Row<ValidatorState> {
  const allowed = 'for' in votes ? [votes.for] : votes.forOneOf;
  const check = checkVote({ type, round: votes.round, allowed }, contextOf(row));
  return validatorRow({ explains: ['no-vote', 'wrong-vote', 'state'], ...row, check });
}

/** The validator must broadcast the prevote in `votes`, and no other in that round. */
export const prevoteRow = (row: VoteCase): Row<ValidatorState> => voteRow('prevote', row);

/** The validator must broadcast the precommit in `votes`, and no other in that round. */
export const precommitRow = (row: VoteCase): Row<ValidatorState> => voteRow('precommit', row);

/** The validator must decide the value `decides` at height 1, or nothing if that is null. */
export function decisionRow({ decides, ...row }: ValidatorCase & { readonly decides: Plain }): Row<ValidatorState> {
  return validatorRow({ ...row, check: checkDecided(decides) });
}

/** S4 locks A, handles `beforeDecision`, and decides A. It must then begin height 2 with a fresh state. */
export function nextHeightRow({
  name,
  beforeDecision = [],
}: {
  readonly name: string;
  readonly beforeDecision?: readonly Call[];
}): Row<ValidatorState> {
  return validatorRow({
    name,
    tags: ['next-height'],
    state: twoHeights,
    calls: [locks('A', 0), beforeDecision, precommits('A', 0, 'S1', 'S2')],
    leaves: { height: 2, round: 0, lockedValue: null, lockedRound: -1, validValue: null, validRound: -1 },
    because: 'The validator must decide A. The next height must then begin with round 0, no lock and no valid value.',
  });
}

/** After the last call, the validator must be in the round `endsInRound`. */
export function roundRow({
  endsInRound,
  ...row
}: ValidatorCase & { readonly endsInRound: number }): Row<ValidatorState> {
  return validatorRow({ ...row, check: checkInRound(endsInRound) });
}

interface PersistenceCase extends Omit<ValidatorCase, 'explains'> {
  readonly persistsBeforeSending: MessageType;
}

/** The validator must send a message of this type in round 0, and must write to disk first, in the same call. */
export function persistenceRow({ persistsBeforeSending: type, ...row }: PersistenceCase): Row<ValidatorState> {
  const check = checkPersistedFirst(type, contextOf(row).self);
  return validatorRow({ ...row, check, explains: ['send-before-write'] });
}
