import type { Context, NodeId } from '../../harness/node/node.ts';
import type { Signed } from '../../harness/node/signing.ts';
import { isTendermintMessage, type TendermintMessage, type GossipRequest, type GossipReply } from './messages.ts';
import type { TendermintConfig, ValidatorState } from './state.ts';

/** Interval between requests for missed messages. */
const GOSSIP_INTERVAL_MS = 250;

/** A reply covers this many archived heights, which is more than a cluster decides between two requests. */
const ARCHIVED_HEIGHTS_PER_REPLY = 12;

export const gossipTimer = 'gossip';

export interface LongRunConfig extends TendermintConfig {
  /** Set in a live run, which has hundreds of heights. */
  readonly isLongRun?: true;
}

interface LongRunState extends ValidatorState {
  config: LongRunConfig;
  /** The messages of each decided height from 1, as JSON. */
  archive?: string[];
}

/** Every step copies and hashes all of `heard`, so a long run would get slower with each height that stayed there. */
function archiveDecidedHeights(state: LongRunState): void {
  if (!state.config.isLongRun) return;
  const archive = (state.archive ??= []);
  const messages = Object.values(state.heard);
  while (archive.length + 1 in state.decisions)
    archive.push(JSON.stringify(messages.filter(({ height }) => height === archive.length + 1)));
  state.heard = Object.fromEntries(Object.entries(state.heard).filter(([, { height }]) => height > archive.length));
}

/**
 * Asks all peers for missed messages and schedules the next request, so a message received by one correct validator
 * eventually reaches all. Buchman, Kwon & Milosevic 2018, §2.1 (gossip communication).
 */
export function requestMissedMessages(state: ValidatorState, ctx: Context): void {
  if (!state.config.gossip) return;
  archiveDecidedHeights(state);
  const { height } = state;
  const have = Object.entries(state.heard).flatMap(([signature, message]) =>
    message.height >= height ? [signature] : [],
  );
  const request: GossipRequest = { type: 'want', height, have: have.sort() };
  if (!isPastLastHeight(state)) for (const peer of ctx.peers) ctx.send(peer, request);
  ctx.setTimer(gossipTimer, GOSSIP_INTERVAL_MS);
}

export function isGossipRequest(message: unknown): message is GossipRequest {
  const { type, height, have } = (message ?? {}) as Partial<GossipRequest>;
  return type === 'want' && typeof height === 'number' && Array.isArray(have);
}

/** Returns the stored messages that the requester lacks, if any. `have` lists the signatures of those it has. */
export function answerGossipRequest(state: LongRunState, { height, have }: GossipRequest): GossipReply | undefined {
  const known = new Set(have);
  const archived = (state.archive ?? [])
    .slice(height - 1, height - 1 + ARCHIVED_HEIGHTS_PER_REPLY)
    .flatMap((json) => JSON.parse(json) as Signed<TendermintMessage>[]);
  const messages = [...archived, ...Object.values(state.heard)].filter(
    (message) => message.height >= height && !known.has(message.signature),
  );
  return messages.length > 0 ? { messages } : undefined;
}

/** Returns the well-formed messages in a gossip reply, which may come from a faulty validator. */
export function messagesIn(reply: unknown): readonly Signed<TendermintMessage>[] {
  const { messages } = (reply ?? {}) as Partial<GossipReply>;
  return Array.isArray(messages) ? (messages as readonly unknown[]).filter(isTendermintMessage) : [];
}

/** Stores a message for gossip and returns whether it is new. Always returns true if gossip is off. */
export function storeIfNew(state: ValidatorState, message: Signed<TendermintMessage>): boolean {
  if (!state.config.gossip) return true;
  if (Object.hasOwn(state.heard, message.signature)) return false;
  state.heard[message.signature] = message;
  return true;
}

export function isPastLastHeight({ height, config }: ValidatorState): boolean {
  return height > config.lastHeight;
}

export function isValidator({ config }: ValidatorState, node: NodeId): boolean {
  return Object.hasOwn(config.powers, node);
}
