import { canonicalText } from '../../../harness/kernel/plain.ts';
import type { Message, Milliseconds, NodeId } from '../../../harness/node/node.ts';
import type { RaftStateCopy } from '../accessors.ts';

/**
 * Tracks when each leader was last confirmed by a majority. A reply in the leader's term proves that the peer still
 * followed it when the request was sent.
 */
export class Confirmations {
  readonly #servers: number;
  readonly #sent = new Map<string, { readonly text: string; readonly at: Milliseconds }[]>();
  readonly #confirmedAt = new Map<NodeId, Map<NodeId, Milliseconds>>();

  constructor(servers: number) {
    this.#servers = servers;
  }

  recordSend(from: NodeId, to: NodeId, message: Message, at: Milliseconds): void {
    const link = `${from} ${to}`;
    this.#sent.set(link, [...(this.#sent.get(link) ?? []), { text: canonicalText(message), at }]);
  }

  recordReply(
    node: NodeId,
    from: NodeId,
    request: Message,
    reply: unknown,
    { currentTerm, role }: RaftStateCopy,
  ): void {
    const link = `${node} ${from}`;
    const sent = this.#sent.get(link) ?? [];
    const text = canonicalText(request);
    const original = sent.find((item) => item.text === text);
    if (!original) return;
    this.#sent.set(
      link,
      sent.filter((item) => item !== original),
    );
    if (
      role !== 'leader' ||
      request.type === 'RequestVote' ||
      (reply as { readonly term?: unknown } | null)?.term !== currentTerm
    )
      return;
    const byPeer = this.#confirmedAt.get(node) ?? new Map<NodeId, Milliseconds>();
    this.#confirmedAt.set(node, byPeer.set(from, Math.max(original.at, byPeer.get(from) ?? 0)));
  }

  /** Returns the latest send time confirmed by a majority, counting the server itself; -Infinity if there is none. */
  lastConfirmedAt(node: NodeId): Milliseconds {
    const times = [...(this.#confirmedAt.get(node)?.values() ?? [])].sort((a, b) => b - a);
    return times[Math.floor(this.#servers / 2) - 1] ?? -Infinity;
  }

  /** Clears a server's confirmations after a crash. */
  forget(node: NodeId): void {
    this.#confirmedAt.delete(node);
  }
}
