import { paxosView } from './view.ts';
import type { Rule } from '../../harness/trace/checker.ts';

/**
 * The Paxos rules that table and scenario tests cite on failure. `about` lists the state or result fields that a rule
 * concerns. Invariants over whole runs are in checkers/.
 */
export const paxosRules = {
  progress: paxosView.liveness,

  // Task 11: ballots and phase 1.
  ballotOrder: {
    id: 'BALLOT-ORDER',
    name: 'Any two ballots can be compared',
    source: 'Paxos Made Simple §2.2',
  },
  ballots: {
    id: 'BALLOTS',
    name: 'Each proposer uses its own ballots, in increasing order',
    source: 'Paxos Made Simple §2.5',
  },
  promise: {
    id: 'PROMISE',
    name: 'An acceptor promises a ballot unless it has promised a higher one, and keeps its promises',
    source: 'Paxos Made Simple §2.2 (phase 1, P1a)',
    about: ['promised'],
  },
  promiseTells: {
    id: 'PROMISE-TELLS',
    name: 'A promise reports the accepted value and its ballot',
    source: 'Paxos Made Simple §2.2 (phase 1 (b))',
    about: ['acceptedN', 'acceptedV'],
  },
  majorityPromised: {
    id: 'QUORUM',
    name: 'Phase 2 begins once per ballot, when a majority of acceptors has promised that ballot',
    source: 'Paxos Made Simple §2.2 (phase 2 (a))',
  },
  higherBallot: {
    id: 'HIGHER',
    name: 'A rejected proposer retries with a higher ballot',
    source: 'Paxos Made Simple §2.2 (end), §2.4',
    about: ['lastBallot'],
  },

  // Task 12: phase 2 and learning.
  choice: {
    id: 'CHOICE',
    name: 'A proposer uses the reported value with the highest ballot, or any value if no promise reports one',
    source: 'Paxos Made Simple §2.2 (P2c, phase 2 (a))',
  },
  oneProposal: {
    id: 'ONE-PROPOSAL',
    name: 'Only one value is proposed under each ballot',
    source: 'Paxos Made Simple §2.2',
  },
  acceptance: {
    id: 'ACCEPTANCE',
    name: 'An acceptor accepts unless it has promised a higher ballot',
    source: 'Paxos Made Simple §2.2 (P1a, phase 2 (b))',
  },
  acceptPromises: {
    id: 'ACCEPT-PROMISES',
    name: 'An acceptor that accepts a ballot also promises it',
    source: "Paxos Made Simple §2.2; Lamport's TLA+ module Paxos (Phase2b)",
    about: ['promised'],
  },
  learning: {
    id: 'LEARNING',
    name: 'A value is chosen when a majority has accepted it under one ballot',
    source: 'Paxos Made Simple §2.2, §2.3',
  },

  // Task 13: the proof.
  proof: {
    id: 'PROOF',
    name: 'A checker reports a violation exactly when the history breaks a rule of Paxos',
    source: 'Paxos Made Simple §2.2 (P1a, P2c)',
  },
  overlap: {
    id: 'OVERLAP',
    name: 'Any two majorities share an acceptor, whose promise reports the earlier value',
    source: 'Paxos Made Simple §2.2 (P2c); Raft §5.4.3',
  },
  search: {
    id: 'SEARCH',
    name: 'The search explores every run within the given bounds',
    source: "Paxos Made Simple §2.2; Lamport's TLA+ module Paxos",
  },

  // Both roles.
  stableStorage: {
    id: 'STABLE',
    name: 'An acceptor persists its state before it replies',
    source: 'Paxos Made Simple §2.5',
    about: ['disk'],
  },
} as const satisfies Record<string, Rule>;

/** The checkers that every correct solution satisfies, causes before their consequences. */
export const paxosInvariants: readonly string[] = [
  'BALLOT-UNIQUE',
  'PAXOS-DUR',
  'PROMISE-MONO',
  'ONE-VALUE',
  'P2C',
  'AGREE',
];
