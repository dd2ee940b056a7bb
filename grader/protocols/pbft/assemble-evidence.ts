import { andThen } from '../../harness/node/eventually.ts';
import { isClient, type Context, type NodeEvent, type NodeProgram } from '../../harness/node/node.ts';
import type { Signed } from '../../harness/node/signing.ts';
import { senderOfEvent, sendRepliesAsMessages } from '../../harness/node/context-overrides.ts';
import { assemblePbft, pbftContext } from './assemble.ts';
import {
  advance,
  handleDuplicateRequest,
  getOrCreateSlot,
  recordOwnBallot,
  recordVote,
  type IsCertified,
} from './certificates.ts';
import { freshEvidenceState, isPbftOrEvidenceMessage, type EvidencePart, type EvidenceState } from './evidence.ts';
import { isBallot, type Ballot, type PbftMessage } from './messages.ts';
import type { PbftContext, PbftPart } from './parts.ts';
import { freshPbftClient } from './state.ts';

export interface EvidenceParts {
  readonly evidence: EvidencePart;
  readonly pbft: PbftPart;
}

/**
 * Assembles a PBFT node from two task modules. Task 18's (`evidence`) detects equivocation and decides whether votes
 * form a certificate. Task 17's (`pbft`) assigns sequence numbers, accepts pre-prepares and runs the client; it
 * receives no votes, so it never prepares a request by itself.
 */
export function assembleEvidence(parts: EvidenceParts): NodeProgram<object> {
  const client = assemblePbft(parts);
  return {
    ...client,
    fresh: (id, peers) => (isClient(id) ? freshPbftClient(peers.length) : freshEvidenceState(peers.length + 1)),
    step: (nodeState, event, context) => {
      if (isClient(context.id)) return client.step(nodeState, event, context);
      const state = nodeState as EvidenceState;
      sendRepliesAsMessages(context, senderOfEvent(event), isPbftOrEvidenceMessage);
      return replicaStep(state, event, pbftContext(state, context), parts);
    },
    afterStep: (nodeState, _before, context: Context) => {
      if (isClient(context.id)) return;
      const state = nodeState as EvidenceState;
      state.reported = parts.evidence.report(state, pbftContext(state, context));
    },
  };
}

function replicaStep(state: EvidenceState, event: NodeEvent, ctx: PbftContext, parts: EvidenceParts): unknown {
  if (event.kind === 'timer') return parts.evidence.onTimer?.(state, event.name, ctx);
  if (event.kind !== 'message' || !isPbftOrEvidenceMessage(event.message)) return undefined;
  const { message } = event;
  return andThen(parts.evidence.onMessage(state, message, ctx), () => {
    // Discard the handler's result so that it isn't sent as an RPC reply.
    if (message.type !== 'gossip' && message.type !== 'evidence')
      return andThen(handle(state, message, interceptSigning(state, message, ctx, parts), parts), () => undefined);
  });
}

function handle(
  state: EvidenceState,
  message: Signed<PbftMessage>,
  ctx: PbftContext,
  { pbft, evidence }: EvidenceParts,
): unknown {
  const isCertified: IsCertified = (...args) => evidence.isCertified(...args);
  switch (message.type) {
    case 'request':
      return ctx.verify(message) && message.signer === message.client && handleDuplicateRequest(state, message, ctx)
        ? undefined
        : pbft.onRequest(state, message, ctx);
    case 'pre-prepare':
      return andThen(pbft.onPrePrepare(state, message, ctx), () => advance(state, message, ctx, isCertified));
    case 'prepare':
    case 'commit':
      recordVote(state, message, ctx);
      return advance(state, message, ctx, isCertified);
    case 'reply':
      return undefined;
  }
}

/**
 * Replaces `ctx.sign` so that it embeds the result of `toEmbed` in votes and records the replica's own ballots
 * (pre-prepares, prepares and commits). Assumes that every signed ballot is sent.
 */
function interceptSigning(
  state: EvidenceState,
  incoming: Signed<PbftMessage>,
  ctx: PbftContext,
  { evidence }: EvidenceParts,
): PbftContext {
  const { sign } = ctx;
  return Object.assign(ctx, {
    sign: <Content extends object>(content: Content): Signed<Content> => {
      const ballot = content as unknown as Ballot;
      const isVote = ballot.type === 'prepare' || ballot.type === 'commit';
      const accepted =
        ballot.type === 'prepare' && isBallot(incoming)
          ? incoming
          : isVote
            ? getOrCreateSlot(state, ballot).accepted
            : null;
      const embeds =
        isVote && accepted !== null ? requireBallots(evidence.toEmbed(state, { ballot, accepted }, ctx)) : [];
      const signed = sign(embeds.length === 0 ? content : { ...content, embeds });
      if (isBallot(signed)) recordOwnBallot(state, signed, accepted);
      return signed;
    },
  });
}

/** Throws unless `embeds` is a list of ballots. Receivers would silently drop the message otherwise. */
function requireBallots(embeds: unknown): readonly Signed<Ballot>[] {
  if (Array.isArray(embeds) && embeds.every(isBallot)) return embeds;
  throw new TypeError('toEmbed must return a list of votes, [] for none.');
}
