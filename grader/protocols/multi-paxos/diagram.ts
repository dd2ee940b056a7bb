import { formatIfDefined, type DiagramAdapter } from '../../harness/protocol/diagram-adapter.ts';
import { emptyLabel, ballotStatus, ballotLabel, voteCell } from '../paxos/diagram.ts';
import { commandText } from './formatter.ts';
import type { ReplicaState } from './state.ts';

/** Diagrams show only this many of the highest slots. */
const MAX_SLOTS_SHOWN = 8;

/** Labels Multi-Paxos replicas in diagrams. `eraOf` numbers the ballots, so that each gets a colour. */
export const multiPaxosDiagram: DiagramAdapter = {
  fields: (state, eraOf) => {
    const { role, promised, ballot, accepted, chosen, nextSlot, lastApplied } = state as Partial<ReplicaState>;
    const votes = Object.entries(accepted ?? {}).slice(-MAX_SLOTS_SHOWN);
    return {
      role,
      promised: ballotLabel(promised),
      ballot: ballot === undefined ? undefined : ballotLabel(ballot),
      accepted:
        votes.length === 0
          ? emptyLabel
          : votes.map(([slot, { n, v }]) => voteCell(n, commandText(v), eraOf, `${slot}: `)),
      chosen:
        chosen &&
        (Object.entries(chosen)
          .slice(-MAX_SLOTS_SHOWN)
          .map(([slot, command]) => `${slot}: ${commandText(command)}`)
          .join(', ') ||
          emptyLabel),
      nextSlot: role === 'leader' ? formatIfDefined(nextSlot) : undefined,
      lastApplied: formatIfDefined(lastApplied),
    };
  },
  // The node's current ballot and its role in it.
  standing: ({ promised, ballot, role }, eraOf) =>
    ballotStatus(promised, ballot, role === 'leader' ? 'leads' : role === 'candidate' ? 'runs' : 'follows', eraOf),
};
