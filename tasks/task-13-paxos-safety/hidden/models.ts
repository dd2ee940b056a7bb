import { drawnProtocol } from '#harness/suite';
import type { PaxosEvent, Scope } from '#tasks/task-13-paxos-safety';
import { accept, ballot1Proposal, promise, vote } from './calls.ts';

export type ProtocolOptions = Parameters<typeof drawnProtocol>[0];

/** The step limits are several times what a straightforward search needs. */
export const twoBallots: Scope = { ballots: 2, stepsMax: 5_000 };
export const threeBallots: Scope = { ballots: 3, stepsMax: 20_000 };
/** A higher limit, because each additional acceptor multiplies the number of states. */
export const twoBallotsManyAcceptors: Scope = { ballots: 2, stepsMax: 20_000 };

/** Ballots 1 and 3 use the first two acceptors and ballot 2 the last two, so ballot 2 can miss a vote of ballot 1. */
export const alternatingQuorums: ProtocolOptions['asks'] = [
  [1, 2],
  [2, 3],
];

/** A model with two paths to the same state, only one of which leads to a violation. */
export interface Fork {
  readonly name: string;
  readonly before: readonly PaxosEvent[];
  readonly harmless: readonly PaxosEvent[];
  readonly harmful: readonly PaxosEvent[];
  readonly after: readonly PaxosEvent[];
  readonly because: string;
}

export const forks: readonly Fork[] = [
  {
    name: 'S1 votes for "a" on only one path; then S2 votes for "a", and "b" is chosen',
    before: ballot1Proposal,
    harmless: [],
    harmful: [vote('S1', 1, 'a')],
    after: [
      vote('S2', 1, 'a'),
      ...['S1', 'S2', 'S3'].map((from) => promise(from, 2)),
      accept(2, 'b'),
      vote('S2', 2, 'b'),
      vote('S3', 2, 'b'),
    ],
    because: 'States that differ by a single vote are different states: one more vote could choose a value.',
  },
  {
    name: '"a" is proposed under ballot 1 on only one path; then "b" is proposed under ballot 1',
    before: ballot1Proposal.slice(0, 2),
    harmless: [],
    harmful: ballot1Proposal.slice(2),
    after: [accept(1, 'b')],
    because: 'States that differ in a proposal are different states, even if no acceptor has accepted it.',
  },
  {
    // Uses ballot 2, because a check based on votes alone finds any value safe in ballot 1.
    name: 'S2 promises ballot 2 on only one path; then "a" is proposed',
    before: [promise('S1', 2)],
    harmless: [promise('S2', 2)],
    harmful: [],
    after: [accept(2, 'a')],
    because: "States that differ in a promise are different states: without S2's promise, the proposal breaks P2C.",
  },
];
