import { pbftView } from './view.ts';
import type { Rule } from '../../harness/trace/checker.ts';

/** The PBFT rules that table and scenario tests cite. Invariants are in `checkers/`. */
export const pbftRules = {
  progress: pbftView.liveness,
  requests: {
    id: 'REQUEST',
    name: 'The primary assigns the next sequence number, up to the high watermark, to each new request with a valid client signature',
    source: 'Castro & Liskov 1999, §4.1, §4.2',
  },
  prePrepare: {
    id: 'PRE-PREPARE',
    name: "For each sequence number, a backup accepts the first valid pre-prepare from the view's primary",
    source: 'Castro & Liskov 1999, §4.2',
  },
  prepared: {
    id: 'PREPARED',
    name: 'A request is prepared once it has a pre-prepare and matching prepares from 2f different backups',
    source: 'Castro & Liskov 1999, §4.2',
  },
  committed: {
    id: 'COMMITTED',
    name: 'A request is committed once it is prepared and has matching commits from 2f + 1 different replicas',
    source: 'Castro & Liskov 1999, §4.2',
  },
  votes: {
    id: 'VOTES',
    name: 'A vote counts only for its signer, and for one digest, view and sequence number',
    source: 'Castro & Liskov 1999, §2, §4.2',
  },
  order: {
    id: 'ORDER',
    name: 'Committed requests are executed in sequence-number order, each once',
    source: 'Castro & Liskov 1999, §4.1, §4.2',
  },
  normalCase: {
    id: 'NORMAL-CASE',
    name: 'A replica accepts, prepares, commits and executes exactly when the conditions hold',
    source: 'Castro & Liskov 1999, §4.2',
  },
  replies: {
    id: 'REPLIES',
    name: 'A client waits for matching replies to its request from f + 1 different replicas',
    source: 'Castro & Liskov 1999, §4.1',
  },
  evidence: {
    id: 'EVIDENCE',
    name: 'Evidence is two messages signed by one replica, with the same type, view and sequence number but different digests',
    source: 'Haeberlen, Kouznetsov & Druschel 2007',
  },
  detection: {
    id: 'DETECTION',
    name: 'If two correct replicas receive conflicting messages, every correct replica eventually gets the evidence',
    source: 'Haeberlen, Kouznetsov & Druschel 2007',
  },
  certificate: {
    id: 'CERTIFICATE',
    name: 'A certificate needs votes for one digest from 2f + 1 different replicas, even if a replica is accused',
    source: 'Castro & Liskov 1999, §4.2',
  },
} as const satisfies Record<string, Rule>;

/** The checkers that every correct solution satisfies, causes before their consequences. */
export const pbftInvariants: readonly string[] = [
  'UNFORGED',
  'NO-EQUIV',
  'PREP-AGREE',
  'BFT-AGREE',
  'EXECUTION',
  'BFT-RESULT',
];
