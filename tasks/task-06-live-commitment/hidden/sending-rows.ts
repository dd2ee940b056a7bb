// The rows of step 2. No follower replies in them, because step 3 handles the replies.

import { allOf, canonicalText, logOf, plainProblem, sentBy, wrong } from '#harness/suite';
import type { Call, CallOutcome, Check, Row } from '#harness/suite';
import type { NodeId } from '#tasks/task-06-live-commitment';
import { perPeer, type Command } from './calls.ts';
import { expectReplies } from './checks.ts';

export const LEADER_TERM = 5;
const HEARTBEAT_INTERVAL_MS = 50;
/** Longer than an RPC's default timeout, to tell a leader that waits for a follower from one that skips the rest. */
export const SILENCE_MS = 1100;
/** Longer than the shortest election timeout. */
export const HEARTBEAT_DEADLINE_MS = 200;

const peersOf = (serverCount: number): readonly NodeId[] =>
  Array.from({ length: serverCount - 1 }, (_, i) => `S${i + 2}`);

/** S1 leads a cluster in which every server has the committed entry 1. */
function idleLeader(peers: readonly NodeId[]): Pick<Row, 'servers' | 'state'> {
  return {
    servers: ['S1', ...peers],
    state: {
      role: 'leader',
      currentTerm: LEADER_TERM,
      log: logOf(1),
      commitIndex: 1,
      lastApplied: 1,
      nextIndex: perPeer(peers, 2),
      matchIndex: perPeer(peers, 1),
    },
  };
}

const heartbeatInRound = (round: number): Call => ({
  call: 'replicate',
  mayWait: true,
  atMs: round * HEARTBEAT_INTERVAL_MS,
});

const recipientsIn = (outcomes: readonly CallOutcome[]): readonly NodeId[] =>
  sentBy(outcomes, 'AppendEntries').map(({ to }) => to);

interface HeartbeatCase {
  readonly serverCount: number;
  readonly reachesAllWithinMs: number;
}

/** Requires only one message per follower, because a correct leader may wait for that follower's reply. */
export function heartbeatRow({ serverCount, reachesAllWithinMs: withinMs }: HeartbeatCase): Row {
  const peers = peersOf(serverCount);
  return {
    name: `S1 leads ${serverCount} servers, and no follower replies`,
    ...idleLeader(peers),
    calls: Array.from({ length: SILENCE_MS / HEARTBEAT_INTERVAL_MS + 1 }, (_, round) => heartbeatInRound(round)),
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
      if (waiter.term !== LEADER_TERM)
        return plainProblem(
          `the waiter of request ${request} has term ${waiter.term}; expected ${LEADER_TERM}`,
          wrong.state('waiting', waiting.indexOf(waiter), 'term'),
        );
    }
    return undefined;
  };

interface ProposalCase extends Pick<Row, 'name' | 'tags'> {
  readonly commands: readonly Command[];
  /** Overrides fields of each call of `propose`. */
  readonly eachCall?: Partial<Call>;
  readonly because?: string;
}

/**
 * Each of `commands` must get its own entry and a waiter for that entry, and no reply yet. Commands after the first may
 * still be queued.
 */
export function proposalRow({ commands, eachCall, ...row }: ProposalCase): Row {
  return {
    ...idleLeader(peersOf(3)),
    calls: [
      heartbeatInRound(0),
      ...commands.map((command): Call => ({
        call: 'propose',
        with: { command },
        mayWait: true,
        atMs: 0,
        ...eachCall,
      })),
      heartbeatInRound(1),
      heartbeatInRound(2),
    ],
    check: allOf(keepsClientsWaiting(commands.length), hasEntriesAndWaiters(commands)),
    because:
      'Each command needs its own entry, and a waiter for that entry. Its client gets no reply until the entry is applied.',
    ...row,
  };
}
