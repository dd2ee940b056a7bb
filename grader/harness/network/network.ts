import type { Random } from '../kernel/random.ts';

/** The behaviour of links that are not cut. Probabilities range from 0 to 1, and times are in virtual milliseconds. */
export interface NetworkOptions {
  readonly delayMsMin: number;
  readonly delayMsMax: number;
  readonly loss: number;
  readonly duplication: number;
  /** The probability that a message is delayed by up to `lateMsMax` extra. */
  readonly late: number;
  readonly lateMsMax: number;
}

export const calmNetwork: NetworkOptions = {
  delayMsMin: 1,
  delayMsMax: 10,
  loss: 0,
  duplication: 0,
  late: 0,
  lateMsMax: 400,
};

/** A message's addressing. The network ignores its payload. */
export interface Envelope {
  readonly from: string;
  readonly to: string;
}

/**
 * The network's decision for one message: a delay per delivered copy (none if lost), dropped at a cut link, or held
 * until released.
 */
export type DeliveryDecision =
  | { readonly kind: 'delays'; readonly delaysMs: readonly number[] }
  | { readonly kind: 'cut' | 'held' };

/** Simulates the links between nodes. Delay, loss and duplication come from one seeded random stream. */
export class Network<E extends Envelope> {
  options: NetworkOptions;
  readonly #random: Random;
  #cutLinks = new Set<string>();
  #heldLinks = new Map<string, 'originals' | 'duplicates'>();
  #heldMessages: E[] = [];

  constructor(options: NetworkOptions, random: Random) {
    this.options = options;
    this.#random = random;
  }

  /** Cuts exactly these one-way links and opens all others. */
  cutOnly(links: readonly (readonly [from: string, to: string])[]): void {
    this.#cutLinks = new Set(links.map(([from, to]) => linkKey(from, to)));
  }

  isCut(from: string, to: string): boolean {
    return this.#cutLinks.size > 0 && this.#cutLinks.has(linkKey(from, to));
  }

  /** Holds future messages on this link, or only a duplicate of each, until `release`. */
  hold(from: string, to: string, duplicates = false): void {
    this.#heldLinks.set(linkKey(from, to), duplicates ? 'duplicates' : 'originals');
  }

  /** Returns the held messages in send order and stops holding: on every link, or on those from one sender. */
  release(from?: string): E[] {
    const isReleased = (envelope: E): boolean => from === undefined || envelope.from === from;
    const held = this.#heldMessages.filter(isReleased);
    this.#heldMessages = this.#heldMessages.filter((envelope) => !isReleased(envelope));
    for (const link of this.#heldLinks.keys())
      if (from === undefined || link.startsWith(linkKey(from, ''))) this.#heldLinks.delete(link);
    return held;
  }

  /**
   * Decides how a message is delivered. Always consumes the same amount of randomness, so a cut doesn't affect other
   * messages.
   */
  decideDelivery(envelope: E): DeliveryDecision {
    const { delayMsMin, delayMsMax, loss, duplication, late, lateMsMax } = this.options;
    const random = this.#random;
    const delayMs = random.between(delayMsMin, delayMsMax);
    const isLost = random.chance(loss);
    const isDuplicated = random.chance(duplication);
    const lateness = random.chance(late) ? lateMsMax : 0;
    const extraMs = random.between(0, lateMsMax);
    const held = this.#heldLinks.size > 0 ? this.#heldLinks.get(linkKey(envelope.from, envelope.to)) : undefined;
    if (held === 'duplicates') this.#heldMessages.push(envelope);
    if (this.isCut(envelope.from, envelope.to)) return { kind: 'cut' };
    if (held === 'originals') {
      this.#heldMessages.push(envelope);
      return { kind: 'held' };
    }
    if (isLost) return { kind: 'delays', delaysMs: [] };
    const firstMs = delayMs + Math.min(lateness, extraMs);
    return { kind: 'delays', delaysMs: isDuplicated ? [firstMs, delayMs + extraMs] : [firstMs] };
  }
}

function linkKey(from: string, to: string): string {
  return `${from}>${to}`;
}
