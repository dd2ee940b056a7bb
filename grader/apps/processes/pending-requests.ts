import type { Message, NodeId, RequestId } from '../../harness/node/node.ts';

interface PendingRequest {
  readonly to: NodeId;
  readonly message: Message;
  /** The length of the message on the wire. */
  readonly characters: number;
}

/**
 * A server's unanswered requests, which it needs to handle their replies. Their size is limited, because a leader sends
 * its whole snapshot to a dead follower with every heartbeat. The reply to a forgotten request counts as lost.
 */
export class PendingRequests {
  readonly #requests = new Map<RequestId, PendingRequest>();
  readonly #charactersMax: number;
  #characters = 0;

  constructor(charactersMax = 16_000_000) {
    this.#charactersMax = charactersMax;
  }

  add(id: RequestId, request: PendingRequest): void {
    this.#requests.set(id, request);
    this.#characters += request.characters;
    if (this.#characters <= this.#charactersMax) return;
    // Forget every second request, not the oldest ones. A slow peer's replies could otherwise all come too late.
    const toPeer = [...this.#requests].filter(([, { to }]) => to === request.to);
    for (const [age, [other]] of toPeer.reverse().entries()) if (age % 2 === 1) this.delete(other);
  }

  get(id: RequestId): PendingRequest | undefined {
    return this.#requests.get(id);
  }

  delete(id: RequestId): void {
    this.#characters -= this.#requests.get(id)?.characters ?? 0;
    this.#requests.delete(id);
  }
}
