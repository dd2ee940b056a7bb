import { multiPaxosView } from './view.ts';
import type { Rule } from '../../harness/trace/checker.ts';

/**
 * The Multi-Paxos rules that table and scenario tests cite on failure. Invariants over whole runs are in checkers.ts.
 */
export const multiPaxosRules = {
  progress: multiPaxosView.liveness,
  prepareAll: {
    id: 'PREPARE-ALL',
    name: 'One prepare covers every slot from the first one that isn’t known to be chosen',
    source: 'Paxos Made Simple §3',
  },
  promiseAll: {
    id: 'PROMISE-ALL',
    name: 'A promise covers all those slots, and tells what was accepted in each',
    source: 'Paxos Made Simple §2.2 (phase 1 (b)), §3',
  },
  slotChoice: {
    id: 'SLOT-CHOICE',
    name: 'In each slot the value of the highest ballot among the promises is proposed again',
    source: 'Paxos Made Simple §2.2 (P2c), §3',
  },
  holes: {
    id: 'HOLES',
    name: 'A slot without a value in the promises gets a no-op, if a later slot has a value',
    source: 'Paxos Made Simple §3',
  },
  phase1Once: {
    id: 'PHASE-1-ONCE',
    name: 'A leader runs phase 1 once; after that, each command needs only phase 2',
    source: 'Paxos Made Simple §3',
  },
  leadership: {
    id: 'LEADERSHIP',
    name: 'A leader has the promises of a majority for its own ballot, and knows of no higher one',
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
    name: 'A client’s request is executed once, even if several slots have it',
    source: 'Raft §8; Paxos Made Moderately Complex §2',
  },
  underItsBallot: {
    id: 'UNDER-ITS-BALLOT',
    name: 'A value is chosen when a majority has accepted it under one ballot',
    source: 'Paxos Made Simple §2.2, §2.3',
  },
} as const satisfies Record<string, Rule>;
