import { defaultByzantineStrategy } from '../../harness/adversary/default-strategy.ts';
import { createForger } from '../../harness/adversary/forger.ts';
import type { Random } from '../../harness/kernel/random.ts';
import type { Behaviour } from '../../harness/node/behaviour.ts';
import type { Message, NodeId } from '../../harness/node/node.ts';
import { drawCluster, drawCounter, drawList, edgeValues } from '../../harness/suite/fuzz/generators.ts';
import type { Row } from '../../harness/suite/row.ts';
import { drawBehaviour } from '../pbft/adversaries.ts';
import { pbftMessages, put, requestOf, signedBy } from '../pbft/script.ts';
import { victimFactory, type Victim } from './factory.ts';
import { hearsRow, repliesRow, sendsRow, type ExpectedOutput } from './wrapper-rows.ts';

/** Draws a message of the protocol, as `sender` could send it. */
export function drawMessage(random: Random, protocol: Victim, sender: NodeId): Message {
  const n = drawCounter(random, 1);
  const value = random.pick(edgeValues);
  if (protocol === 'paxos')
    return random.pick([
      { type: 'prepare', n },
      { type: 'accept', n, v: value },
    ]);
  if (protocol === 'raft') {
    const entries = drawList(random, 2, () => ({ term: n, command: { op: 'put', key: 'x', value } }));
    return random.pick([
      { type: 'RequestVote', term: n, candidateId: sender, lastLogIndex: 0, lastLogTerm: 0 },
      { type: 'AppendEntries', term: n, leaderId: sender, prevLogIndex: 0, prevLogTerm: 0, entries, leaderCommit: 0 },
    ]);
  }
  const request = requestOf('C1', n, put('x', value));
  const { prePrepare, prepare, commit } = pbftMessages(request, { seq: n });
  const reply = signedBy(sender, { type: 'reply', view: 0, timestamp: n, client: 'C1', replica: sender, result: 'ok' });
  return random.pick<Message>([prepare(sender), commit(sender), prePrepare(sender), request, reply]);
}

/** Draws a call of one of the Byzantine wrapper's three functions, with any behaviour. */
export function drawWrapperRow(random: Random): Row {
  const { servers, self, peers } = drawCluster(random, 2);
  const handler = random.pick(['sends', 'hears', 'replies'] as const);
  const protocol = random.pick<Victim>(handler === 'replies' ? ['raft', 'paxos'] : ['raft', 'paxos', 'pbft', 'pbft']);
  const others = protocol === 'raft' ? peers : [...peers, 'C1', 'C2'];
  const behaviour = drawBehaviour(random, others, random.chance(0.4) ? ['selective', 'equivocate'] : undefined);
  const other = random.pick(others);
  const heard = protocol === 'pbft' && random.chance(0.5) ? [requestOf('C2', 1)] : [];
  const count = random.pick([0, 1, 2, 7, 32, 100, 1000]);
  const lies = createForger(victimFactory(protocol).shell ?? {}, self, heard);
  const name = `${behaviour.do}: a generated call of ${handler}`;
  const because = `Follow the lesson's rules for “${behaviour.do}”. Anything that they don't mention must stay unchanged.`;
  const setup = { name, because, protocol, behaviour, heard, count, self, servers };
  if (handler === 'replies')
    return repliesRow({
      ...setup,
      to: other,
      reply: drawReply(random, protocol),
      leaves: replyOutput(behaviour, other),
    });
  const message = drawMessage(random, protocol, handler === 'sends' ? self : other);
  if (handler === 'sends') {
    const leaves = sendOutput(behaviour, other, lies.contradict(message) !== undefined);
    return sendsRow({ ...setup, to: other, message, leaves });
  }
  const incoming = { from: other, message };
  const { says, grants } = defaultByzantineStrategy.hears(behaviour, incoming, { self, peers, count, lies });
  return hearsRow({
    ...setup,
    ...incoming,
    says: says.map((sent) => ({ to: sent.to, with: sent.message })),
    ...(grants !== undefined && { grants: grants as object }),
  });
}

function drawReply(random: Random, protocol: Victim): object {
  const n = drawCounter(random, 1);
  return protocol === 'raft'
    ? { term: n, [random.pick(['success', 'voteGranted'])]: random.chance(0.5) }
    : { type: 'accepted', n, v: random.pick(edgeValues) };
}

function replyOutput(behaviour: Behaviour, to: NodeId): ExpectedOutput {
  if (behaviour.do === 'silent' || (behaviour.do === 'selective' && !behaviour.to.includes(to))) return 'nothing';
  return behaviour.do === 'bit-flip' ? 'a flip' : 'itself';
}

function sendOutput(behaviour: Behaviour, to: NodeId, hasLie: boolean): ExpectedOutput {
  if (behaviour.do === 'equivocate' && behaviour.to.includes(to) && hasLie) return 'a lie';
  return behaviour.do === 'replay' ? 'twice' : replyOutput(behaviour, to);
}
