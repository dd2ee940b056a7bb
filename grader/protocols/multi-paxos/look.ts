import { seen, type Look } from '../../harness/protocol/look.ts';
import { noBallot, standingIn, textOf, votedCell } from '../paxos/look.ts';
import { commandText } from './lore.ts';
import type { ReplicaState } from './state.ts';

/** So many slots are shown. */
const SLOTS_SHOWN = 8;

export const multiPaxosLook: Look = {
  fields: (state, eraOf) => {
    const { role, promised, ballot, accepted, chosen, nextSlot, lastApplied } =
      state as unknown as Partial<ReplicaState>;
    const votes = Object.entries(accepted ?? {}).slice(-SLOTS_SHOWN);
    return {
      role,
      promised: textOf(promised),
      ballot: ballot === undefined ? undefined : textOf(ballot),
      accepted:
        votes.length === 0
          ? noBallot
          : votes.map(([slot, { n, v }]) => votedCell(n, commandText(v), eraOf, `${slot}: `)),
      chosen:
        chosen &&
        (Object.entries(chosen)
          .slice(-SLOTS_SHOWN)
          .map(([slot, command]) => `${slot}: ${commandText(command)}`)
          .join(', ') ||
          noBallot),
      nextSlot: role === 'leader' ? seen(nextSlot) : undefined,
      lastApplied: seen(lastApplied),
    };
  },
  standing: ({ promised, ballot, role }, eraOf) =>
    standingIn(promised, ballot, role === 'leader' ? 'leads' : role === 'candidate' ? 'runs' : 'follows', eraOf),
};
