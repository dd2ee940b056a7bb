import type { NodeId } from '../../../harness/node/node.ts';
import { Broken, type Checker } from '../../../harness/trace/checker.ts';
import type { Departure } from '../../../harness/trace/events.ts';
import type { RaftMessage, RequestVoteReply } from '../messages.ts';
import type { Term } from '../state.ts';
import { raftStep, type RaftStep } from './raft-events.ts';

interface Elections {
  readonly servers: number;
  /** By candidate and term: the others whose votes have left them. */
  readonly voters: Readonly<Record<string, readonly NodeId[]>>;
}

/**
 * A server's term never goes back, and it leads, or speaks as a leader, only in a term in which a majority has voted for it. Code that acts
 * after a wait on what it has checked before breaks this at once, and the properties of Fig. 3 only with bad luck besides.
 */
export const roles: Checker<Elections> = {
  id: 'ROLES',
  name: 'Terms only rise, and a server leads only a term that it has won',
  source: 'Raft §5.1, §5.2, Fig. 2, Fig. 4',
  hears: ['begin', 'step', 'leave'],
  start: { servers: 0, voters: {} },
  step(elections, event) {
    if (event.kind === 'begin') return { servers: Object.keys(event.states).length, voters: {} };
    if (event.kind === 'leave') return afterDeparture(elections, event.node, event.departure);
    const step = raftStep(event);
    return step ? afterStep(elections, step) : elections;
  },
};

function afterStep(elections: Elections, { node, before, after }: RaftStep): Elections | Broken {
  const term = after.currentTerm;
  if (term < before.currentTerm) {
    return new Broken({
      summary: `${node} goes back from term ${before.currentTerm} to term ${term}`,
      got: `currentTerm ${term}`,
      expected: `${before.currentTerm} or more`,
      nodes: [node],
    });
  }
  return after.role === 'leader' ? mustHaveWon(elections, node, term, 'leads') : elections;
}

/** What was sent in office may leave after it, behind a write: so the message's term counts, and not the sender's role by then. */
function afterDeparture(elections: Elections, node: NodeId, departure: Departure): Elections | Broken {
  if (departure.kind === 'send') {
    const { type, term } = departure.message as RaftMessage;
    return type === 'AppendEntries' || type === 'InstallSnapshot'
      ? mustHaveWon(elections, node, term, `sends ${type} in`)
      : elections;
  }
  if (departure.kind !== 'reply') return elections;
  const request = departure.request as RaftMessage;
  if (request.type !== 'RequestVote' || request.preVote || !(departure.reply as RequestVoteReply).voteGranted)
    return elections;
  const key = keyOf(departure.to, request.term);
  const voters = elections.voters[key] ?? [];
  return node === departure.to || voters.includes(node)
    ? elections
    : { ...elections, voters: { ...elections.voters, [key]: [...voters, node] } };
}

function mustHaveWon(elections: Elections, node: NodeId, term: Term, does: string): Elections | Broken {
  const voters = elections.voters[keyOf(node, term)] ?? [];
  const needed = Math.floor(elections.servers / 2);
  if (voters.length >= needed) return elections;
  return new Broken({
    summary: `${node} ${does} term ${term}, which it has not won`,
    got: `votes of other servers for ${node} in term ${term}: ${voters.join(', ') || 'none'}`,
    expected: `${needed} or more, besides its own`,
    nodes: [node],
  });
}

const keyOf = (candidate: NodeId, term: Term): string => `${candidate} ${term}`;
