import { pbftView } from './view.ts';
import type { Rule } from '../../harness/trace/checker.ts';

/** The PBFT rules that table and scenario tests cite. Invariants are in `checkers/`. */
export const pbftRules = {
  progress: pbftView.liveness,
  requests: {
    id: 'REQUEST',
    name: 'The primary gives a sequence number to each request that its client has signed',
    source: 'Castro & Liskov 1999, §4.1, §4.2',
  },
  prePrepare: {
    id: 'PRE-PREPARE',
    name: 'A backup accepts the first valid pre-prepare of the view’s primary for each sequence number',
    source: 'Castro & Liskov 1999, §4.2',
  },
  prepared: {
    id: 'PREPARED',
    name: 'A request is prepared with its pre-prepare and matching prepares of 2f different backups',
    source: 'Castro & Liskov 1999, §4.2',
  },
  committed: {
    id: 'COMMITTED',
    name: 'A request is committed when it is prepared and has matching commits of 2f + 1 different replicas',
    source: 'Castro & Liskov 1999, §4.2',
  },
  votes: {
    id: 'VOTES',
    name: 'A vote counts only for its signer, and for one digest, view and sequence number',
    source: 'Castro & Liskov 1999, §2, §4.2',
  },
  order: {
    id: 'ORDER',
    name: 'Committed requests are executed in the order of their sequence numbers, each once',
    source: 'Castro & Liskov 1999, §4.1, §4.2',
  },
  normalCase: {
    id: 'NORMAL-CASE',
    name: 'A replica accepts, prepares, commits and executes exactly when the conditions hold',
    source: 'Castro & Liskov 1999, §4.2',
  },
  replies: {
    id: 'REPLIES',
    name: 'A client waits for f + 1 equal replies to its request',
    source: 'Castro & Liskov 1999, §4.1',
  },
  evidence: {
    id: 'EVIDENCE',
    name: 'Evidence is two ballots that one replica has signed, of the same kind, view and sequence number, but with different digests',
    source: 'Haeberlen, Kouznetsov & Druschel 2007',
  },
  detection: {
    id: 'DETECTION',
    name: 'If two correct replicas hold one half of the evidence each, all correct ones have both halves in the end',
    source: 'Haeberlen, Kouznetsov & Druschel 2007',
  },
  certificate: {
    id: 'CERTIFICATE',
    name: 'A certificate needs votes of 2f + 1 different replicas for one digest, even if some replica is accused',
    source: 'Castro & Liskov 1999, §4.2',
  },
} as const satisfies Record<string, Rule>;
