import { write, type Call, type Random } from '#harness/suite';
import type { Ballot, Command, ReplicaState, Slot, SlotVote } from '#tasks/task-14-multi-paxos';
import { learn } from './calls.ts';

/** Returns the command for a slot that is already chosen when a generated case begins. */
export const commandIn = (slot: Slot): Command => write(`v${slot}`, 'c1', slot);

export const drawLogLength = (random: Random): Slot =>
  random.pick([0, 0, 0, 0, 0, 7, 7, 7, 30, 98]) + random.between(0, 3);

export const slotsBetween = (first: Slot, last: Slot): readonly Slot[] =>
  Array.from({ length: last - first + 1 }, (_, i) => first + i);

export const votesUpTo = (last: Slot, n: Ballot): ReplicaState['accepted'] =>
  Object.fromEntries(slotsBetween(1, last).map((slot) => [slot, { n, v: commandIn(slot) }]));

export const learnUpTo = (last: Slot): readonly Call[] =>
  slotsBetween(1, last).map((slot) => learn(slot, commandIn(slot)));

export const slotVotesOf = (votes: ReplicaState['accepted']): readonly SlotVote[] =>
  Object.entries(votes).map(([slot, { n, v }]) => ({ slot: Number(slot), n, v }));
