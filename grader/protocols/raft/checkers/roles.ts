import type { NodeId } from '../../../harness/node/node.ts';
import { Broken } from '../../../harness/trace/checker.ts';
import type { StepEvent, SendEffect, ReplyEffect } from '../../../harness/trace/typed-events.ts';
import { defineChecker } from '../../../harness/trace/define-checker.ts';
import { wrong } from '../../../harness/trace/wrong-fact.ts';
import type { RequestVoteReply } from '../messages.ts';
import type { Term } from '../state.ts';
import type { RaftTypes } from '../trace-types.ts';

interface Elections {
  readonly servers: number;
  /** For each candidate and term, the other servers that have sent it their vote. */
  readonly voters: Readonly<Record<string, readonly NodeId[]>>;
}

/**
 * Checks that a server's term never decreases, and that it leads or sends leader messages only in a term that it won.
 * This directly catches code that acts on a stale check after an `await`, which violates the properties of Fig. 3 only
 * in rare schedules.
 */
export const roles = defineChecker<RaftTypes, Elections>({
  id: 'ROLES',
  name: 'Terms never decrease, and a server leads a term only after winning its election',
  source: 'Raft §5.1, §5.2, Fig. 2, Fig. 4',
  initial: { servers: 0, voters: {} },
  onBegin: (_elections, { states }) => ({ servers: Object.keys(states).length, voters: {} }),
  onStep: checkStep,
  onSend: checkSend,
  onReply: recordVote,
});

function checkStep(elections: Elections, { node, before, after }: StepEvent<RaftTypes>): Elections | Broken {
  const term = after.currentTerm;
  if (term < before.currentTerm) {
    return new Broken({
      summary: `${node} lowered its currentTerm from ${before.currentTerm} to ${term}`,
      got: `currentTerm ${term}`,
      expected: `${before.currentTerm} or more`,
      nodes: [node],
      wrong: wrong.state('currentTerm'),
    });
  }
  return after.role === 'leader'
    ? checkWonTerm(elections, node, term, 'leads', before.role === 'leader' ? 'currentTerm' : 'role')
    : elections;
}

/**
 * Uses the message's term rather than the sender's current role, because a pending write can delay a message until
 * after the leader is deposed.
 */
function checkSend(elections: Elections, { message }: SendEffect<RaftTypes>, node: NodeId): Elections | Broken {
  return message.type === 'AppendEntries' || message.type === 'InstallSnapshot'
    ? checkWonTerm(elections, node, message.term, `sends ${message.type} in`)
    : elections;
}

function recordVote(elections: Elections, { to, request, reply }: ReplyEffect<RaftTypes>, node: NodeId): Elections {
  if (request.type !== 'RequestVote' || request.preVote || !(reply as RequestVoteReply).voteGranted) return elections;
  const key = keyOf(to, request.term);
  const voters = elections.voters[key] ?? [];
  return node === to || voters.includes(node)
    ? elections
    : { ...elections, voters: { ...elections.voters, [key]: [...voters, node] } };
}

function checkWonTerm(
  elections: Elections,
  node: NodeId,
  term: Term,
  action: string,
  field?: 'currentTerm' | 'role',
): Elections | Broken {
  const voters = elections.voters[keyOf(node, term)] ?? [];
  const needed = Math.floor(elections.servers / 2);
  if (voters.length >= needed) return elections;
  return new Broken({
    summary: `${node} ${action} term ${term}, but has not won that term's election`,
    got: `votes of other servers for ${node} in term ${term}: ${voters.join(', ') || 'none'}`,
    expected: `${needed} or more, in addition to its own vote`,
    nodes: [node],
    wrong: field && wrong.state(field),
  });
}

const keyOf = (candidate: NodeId, term: Term): string => `${candidate} ${term}`;
