import { wait } from '#harness/suite';
import type { NodeId } from '#tasks/electives/whole-raft';
import type { Reaction, Steps } from './driver.ts';

export type Envelope = Extract<Reaction, { do: 'deliver' }>['envelope'];

/** Lets a script finish many round trips within one election timeout. */
export const fastCluster = {
  network: { delayMsMin: 1, delayMsMax: 1 },
  disk: { writeMsMin: 0, writeMsMax: 1 },
} as const;

/** Long enough in a `fastCluster` for an answer, also from a server that works in ticks. */
export const ANSWER_MS = 25;
/** Longer than the time between two heartbeats. */
export const CONTACT_MS = 300;
/** Longer than the election timeout of a design that meets the lesson's deadlines. */
export const TIMEOUT_MS = 4000;

/** Withholds messages as they arrive, so that a script can deliver single ones, late or repeatedly. */
export class Gate {
  #withheld: Envelope[] = [];

  /** From now on, withholds the messages and replies for which `isOpen` is false. */
  *admit(isOpen: (from: NodeId, to: NodeId, envelope: Envelope) => boolean): Steps {
    const admits = (envelope: Envelope): boolean => {
      if (isOpen(envelope.from, envelope.to, envelope)) return true;
      this.#withheld.push(envelope);
      return false;
    };
    yield { do: 'filter', admits };
  }

  /** Admits only what passes between the server and one of its partners, and only while `isOpen`. */
  link(server: NodeId, partners: readonly NodeId[], isOpen: (to: NodeId) => boolean = () => true): Steps {
    return this.admit(
      (from, to) =>
        ((from === server && partners.includes(to)) || (to === server && partners.includes(from))) && isOpen(to),
    );
  }

  close(): Steps {
    return this.admit(() => false);
  }

  /** Runs until something of the sender is withheld. Removes and returns its messages to the receivers, oldest first. */
  *take(sender: NodeId, receivers: readonly NodeId[], withinMs = 0): Steps<Envelope[]> {
    const isWanted = ({ from, to }: Envelope): boolean => from === sender && receivers.includes(to);
    yield { do: 'await', isReached: () => this.#withheld.some(isWanted), withinMs };
    // The rest of a broadcast arrives at the same instant.
    yield wait(0);
    const taken = this.#withheld.filter(isWanted);
    this.#withheld = this.#withheld.filter((envelope) => !isWanted(envelope));
    return taken;
  }

  /** Delivers the messages, and leaves time for the answers. */
  *deliver(envelopes: readonly Envelope[], thenMs = ANSWER_MS): Steps {
    for (const envelope of envelopes) yield { do: 'deliver', envelope };
    yield wait(thenMs);
  }
}
