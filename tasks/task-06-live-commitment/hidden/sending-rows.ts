// The rows of step 2. No follower replies in them, because step 3 handles the replies.

import {
  allOf,
  canonicalText,
  logOf,
  plainProblem,
  tagged,
  wrong,
  type Call,
  type CallOutcome,
  type Row,
} from '#harness/suite';
import type { ClientCommand, NodeId } from '#tasks/task-06-live-commitment';
import { expectReplies, type Check } from './judges.ts';

type Command = ClientCommand['command'];

const TERM = 5;
const HEARTBEAT_INTERVAL_MS = 50;
/** Longer than the default timeout of an RPC, to tell a leader that waits for a follower from one that skips the rest. */
const SILENCE_MS = 1100;
/** Longer than the shortest election timeout. */
const HEARTBEAT_DEADLINE_MS = 200;

const peersOf = (serverCount: number): readonly NodeId[] =>
  Array.from({ length: serverCount - 1 }, (_, i) => `S${i + 2}`);

/** S1 leads a cluster in which every server has the committed entry 1. */
function idleLeader(peers: readonly NodeId[]): Pick<Row, 'servers' | 'state'> {
  const perPeer = (index: number): Record<NodeId, number> => Object.fromEntries(peers.map((peer) => [peer, index]));
  return {
    servers: ['S1', ...peers],
    state: {
      role: 'leader',
      currentTerm: TERM,
      log: logOf(1),
      commitIndex: 1,
      lastApplied: 1,
      nextIndex: perPeer(2),
      matchIndex: perPeer(1),
    },
  };
}

const heartbeat = (round: number): Call => ({ call: 'replicate', mayWait: true, atMs: round * HEARTBEAT_INTERVAL_MS });

const recipientsIn = (outcomes: readonly CallOutcome[]): readonly NodeId[] =>
  outcomes.flatMap(({ effects }) =>
    effects.flatMap((effect) => (effect.kind === 'send' && effect.message.type === 'AppendEntries' ? [effect.to] : [])),
  );

/** Requires only one message per follower, because a correct leader may wait for that follower's reply. */
function heartbeatRow(serverCount: number, withinMs: number): Row {
  const peers = peersOf(serverCount);
  return {
    name: `S1 leads ${serverCount} servers, and no follower replies`,
    ...idleLeader(peers),
    calls: Array.from({ length: SILENCE_MS / HEARTBEAT_INTERVAL_MS + 1 }, (_, round) => heartbeat(round)),
    shown: [`replicate, every ${HEARTBEAT_INTERVAL_MS} ms`],
    check: (outcomes) => {
      const reached = recipientsIn(outcomes.slice(0, withinMs / HEARTBEAT_INTERVAL_MS + 1));
      const missed = peers.filter((peer) => !reached.includes(peer));
      if (missed.length === 0) return undefined;
      const isDelayed = reached.length > 0 && recipientsIn(outcomes).some((peer) => missed.includes(peer));
      return {
        kind: isDelayed ? 'delayed-peers' : 'skipped-peers',
        message: `it sent no AppendEntries to ${missed.join(', ')} within ${withinMs} ms`,
        details: { keepsSending: reached.length > new Set(reached).size, reached: reached.length },
        wrong: {
          ...wrong.missing('send', { type: 'AppendEntries', to: missed[0] }),
          call: withinMs / HEARTBEAT_INTERVAL_MS + 1,
        },
      };
    },
    because: 'Every follower needs heartbeats, even if it has every entry and the other followers are silent.',
  };
}

export const heartbeatRows: readonly Row[] = [heartbeatRow(5, HEARTBEAT_DEADLINE_MS), heartbeatRow(7, SILENCE_MS)];

/** A request's id is the number of its call, and a heartbeat precedes the first command. */
const FIRST_REQUEST = 2;

/** Ignores what the calls of `replicate` return, which is recorded as a reply but goes to no client. */
const keepsClientsWaiting =
  (count: number): Check =>
  (outcomes) =>
    expectReplies([])(
      outcomes.map((outcome) => ({
        ...outcome,
        effects: outcome.effects.filter(
          (effect) => effect.kind === 'answer' && effect.id >= FIRST_REQUEST && effect.id < FIRST_REQUEST + count,
        ),
      })),
    );

/** A correct leader may queue the later commands, so only those up to the last appended one need entries. */
const hasEntriesAndWaiters =
  (commands: readonly Command[]): Check =>
  (outcomes) => {
    const { log = [], waiting = [] } = outcomes.at(-1)?.state ?? {};
    const appended = log.map(({ command }) => canonicalText(command));
    const texts = commands.map((command) => canonicalText(command));
    const count = Math.max(1, texts.indexOf(appended.at(-1) ?? '') + 1);
    let index = 0;
    for (const [i, text] of texts.slice(0, count).entries()) {
      const request = FIRST_REQUEST + i;
      index = appended.indexOf(text, index) + 1;
      if (index === 0) return plainProblem(`the log has no entry for request ${request}`, wrong.state('log'));
      const waiter = waiting.find((candidate) => candidate.request === request);
      if (!waiter) return plainProblem(`state.waiting has no waiter for request ${request}`, wrong.state('waiting'));
      if (waiter.index !== index)
        return {
          kind: 'waiter-index',
          message: `request ${request} waits for index ${waiter.index}, but its command is entry ${index}`,
          details: { isTooHigh: waiter.index > index },
          wrong: wrong.state('waiting', waiting.indexOf(waiter), 'index'),
        };
      if (waiter.term !== TERM)
        return plainProblem(
          `the waiter of request ${request} has term ${waiter.term}; expected ${TERM}`,
          wrong.state('waiting', waiting.indexOf(waiter), 'term'),
        );
    }
    return undefined;
  };

function proposalRow(name: string, commands: readonly Command[], overrides: Partial<Call> = {}): Row {
  return {
    name,
    ...idleLeader(peersOf(3)),
    calls: [
      heartbeat(0),
      ...commands.map((command): Call => ({
        call: 'propose',
        with: { command },
        mayWait: true,
        atMs: 0,
        ...overrides,
      })),
      heartbeat(1),
      heartbeat(2),
    ],
    check: allOf(keepsClientsWaiting(commands.length), hasEntriesAndWaiters(commands)),
    because:
      'Each command needs its own entry, and a waiter for that entry. Its client gets no reply until the entry is applied.',
  };
}

const put = (key: string): Command => ({ op: 'put', key, value: 1 });

export const proposalRows: readonly Row[] = [
  tagged('one-command', proposalRow('a client sends a command', [put('x')])),
  proposalRow('three clients send commands, and the first two are equal', [put('x'), put('x'), put('y')]),
  tagged(
    'overlapping-commands',
    proposalRow('more commands arrive while the first is written to disk', ['x', 'y', 'z'].map(put), {
      defersWrites: true,
    }),
  ),
  {
    ...proposalRow("a client's message has an old term", [put('x')], { with: { command: put('x'), term: TERM - 1 } }),
    because:
      "A waiter has the term of its entry, which is the leader's currentTerm. Ignore a term that the client sends.",
  },
];
