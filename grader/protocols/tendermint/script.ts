import type { ForgedMessage } from '../../harness/explore/model.ts';
import type { ScriptStep } from '../../harness/cluster/scenario.ts';
import { timeout } from '../../harness/suite/scenarios/script.ts';
import type { NodeId } from '../../harness/node/node.ts';
import type { Precommit, Prevote, Proposal, Step, TendermintMessage } from './messages.ts';
import { timerNameOf } from './accessors.ts';
import type { TendermintConfig } from './state.ts';
import type { Plain } from '../../harness/node/plain.ts';
import type { Signed } from '../../harness/node/signing.ts';
import { digest } from '../../harness/signing/simulated-crypto.ts';
import { signedBy } from '../pbft/script.ts';
import { serversOf } from '../../harness/cluster/run-conditions.ts';

/** Returns builders for the signed proposal, prevote and precommit of one value (null for nil) in one round. */
export function votesOn(
  value: Plain,
  round: number,
  { height = 1, validRound = -1 }: { readonly height?: number; readonly validRound?: number } = {},
) {
  const fields = { height, round, id: value === null ? null : digest(value) };
  return {
    id: fields.id,
    proposal: (proposer: NodeId): Signed<Proposal> =>
      signedBy(proposer, { type: 'proposal', height, round, value, validRound }),
    prevote: (validator: NodeId): Signed<Prevote> => signedBy(validator, { type: 'prevote', ...fields }),
    precommit: (validator: NodeId): Signed<Precommit> => signedBy(validator, { type: 'precommit', ...fields }),
  };
}

type MessageBuilders = ReturnType<typeof votesOn>;

/**
 * Returns the messages that state-space exploration may inject from the faulty validator `from`: votes for
 * `candidates`, and proposals for `proposes`. `from` must be the proposer in the rounds of those proposals.
 */
export function tendermintLies(
  from: NodeId,
  candidates: readonly MessageBuilders[],
  {
    to,
    proposes = [],
    kinds = ['prevote', 'precommit'],
  }: {
    readonly to?: readonly NodeId[];
    readonly proposes?: readonly MessageBuilders[];
    readonly kinds?: readonly ('prevote' | 'precommit')[];
  } = {},
): readonly ForgedMessage[] {
  const messages: readonly Signed<TendermintMessage>[] = [
    ...proposes.map((builders) => builders.proposal(from)),
    ...candidates.flatMap((builders) => kinds.map((kind) => builders[kind](from))),
  ];
  return messages.map((message) => ({ from, ...(to && { to }), message }));
}

/**
 * Builds the validators' initial states for a test scenario. Defaults to equal voting power, a single height and no
 * gossip.
 */
export function startWith(
  servers: number,
  {
    powers,
    lastHeight = 1,
    gossip = false,
  }: { readonly powers?: readonly number[]; readonly lastHeight?: number; readonly gossip?: boolean },
): Readonly<Record<NodeId, { readonly config: TendermintConfig }>> {
  const ids = serversOf({ servers });
  const config: TendermintConfig = {
    powers: Object.fromEntries(ids.map((id, i) => [id, powers?.[i] ?? 1])),
    lastHeight,
    gossip,
  };
  return Object.fromEntries(ids.map((id) => [id, { config }]));
}

/** Returns the timer names of the first `rounds` rounds, for scenarios that fire timers manually. */
export function timersOf(rounds: number, height = 1): readonly string[] {
  return Array.from({ length: rounds }, (_, round) =>
    (['propose', 'prevote', 'precommit'] as const).map((step) => timerNameOf({ step, height, round })),
  ).flat();
}

/** Builds scenario steps that fire one timeout on each of `nodes`. */
export function timeUp(nodes: readonly NodeId[], step: Step, round: number, height = 1): readonly ScriptStep[] {
  return nodes.map((node) => timeout(node, timerNameOf({ step, height, round })));
}
