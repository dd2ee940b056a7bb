import { multiPaxosView } from './view.ts';
import type { Rule } from '../../harness/trace/checker.ts';

/**
 * The Multi-Paxos rules that table and scenario tests cite on failure. Invariants over whole runs are in checkers.ts.
 */
export const multiPaxosRules = {
  progress: multiPaxosView.liveness,
  prepareAll: {
    id: 'PREPARE-ALL',
    name: 'One prepare covers all slots, starting at the first slot that is not known to be chosen',
    source: 'Paxos Made Simple §3',
  },
  promiseAll: {
    id: 'PROMISE-ALL',
    name: 'A promise reports the accepted value of every slot that the prepare covers',
    source: 'Paxos Made Simple §2.2 (phase 1 (b)), §3',
  },
  slotChoice: {
    id: 'SLOT-CHOICE',
    name: 'In each slot, a new leader proposes the reported value with the highest ballot',
    source: 'Paxos Made Simple §2.2 (P2c), §3',
  },
  oneValuePerSlot: {
    id: 'SLOT-CHOICE',
    name: 'A leader proposes one value per slot under its ballot, and no other value where one is chosen',
    source: 'Paxos Made Simple §2.2 (P2b), §3',
  },
  holes: {
    id: 'HOLES',
    name: 'A new leader fills the gaps between reported values with no-ops',
    source: 'Paxos Made Simple §3',
  },
  phase1Once: {
    id: 'PHASE-1-ONCE',
    name: 'A leader runs phase 1 once; after that, each command needs only phase 2',
    source: 'Paxos Made Simple §3',
  },
  leadership: {
    id: 'LEADERSHIP',
    name: 'A leader has promises from a majority for its ballot, and has seen no higher ballot',
    source: 'Paxos Made Simple §2.2 (phase 2 (a)), §2.4, §3',
  },
  acceptance: {
    id: 'ACCEPTANCE',
    name: 'An acceptor accepts in any slot unless it has promised a higher ballot',
    source: 'Paxos Made Simple §2.2 (P1a, phase 2 (b)), §3',
  },
  inOrder: {
    id: 'IN-ORDER',
    name: 'Chosen commands are executed in slot order',
    source: 'Paxos Made Simple §3',
  },
  once: {
    id: 'ONCE',
    name: "A client's request is executed once, even if it is chosen in several slots",
    source: 'Raft §8; Paxos Made Moderately Complex §2',
  },
  underItsBallot: {
    id: 'UNDER-ITS-BALLOT',
    name: 'A value is chosen when a majority has accepted it under one ballot',
    source: 'Paxos Made Simple §2.2, §2.3',
  },
} as const satisfies Record<string, Rule>;

/** The checkers that every run of a whole cluster must satisfy. */
export const multiPaxosCheckerNames: readonly string[] = [
  'BALLOT-UNIQUE',
  'SLOT-DUR',
  'SLOT-PROMISE-MONO',
  'SLOT-ONE-VALUE',
  'SLOT-P2C',
  'SLOT-AGREE',
  'SLOT-ORDER',
  'RESULT',
  'REPLICAS',
  'ANSWER',
];
