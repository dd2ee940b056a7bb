import { isRecord } from '../../kernel/plain.ts';
import type { Random } from '../../kernel/random.ts';
import type { NodeId } from '../../node/node.ts';
import type { Envelope } from '../fleet-environment.ts';
import { CHOICES } from './odds.ts';

interface ArchivedMessage {
  readonly envelope: Envelope;
  readonly isDelivered: boolean;
  /** Its sender's term when it arrived. */
  readonly term: number;
}

/** Keeps messages, so that they can arrive late or again. */
export class MessageArchive {
  /** By receiver, and then by kind: the type, a reply's flags, and whether it was delivered. Otherwise nearly every draw would be a heartbeat. */
  readonly #messages = new Map<NodeId, Map<string, ArchivedMessage[]>>();
  /** By link, in order. */
  readonly #lost = new Map<string, ArchivedMessage[]>();

  add(message: ArchivedMessage): void {
    const { from, to, label, reply } = message.envelope;
    if (!message.isDelivered) this.#lost.getOrInsertComputed(`${from} ${to}`, () => []).push(message);
    const kinds = this.#messages.getOrInsertComputed(to, () => new Map());
    const kind = `${message.isDelivered} ${label} ${flagsOf(reply?.value)}`;
    const messages = kinds.getOrInsertComputed(kind, () => []);
    messages.push(message);
  }

  /** Draws a few consecutive messages of each of some kinds. The first and the last ones are the likeliest. */
  draw(to: NodeId, random: Random): readonly Envelope[] {
    const share = random.pick(CHOICES.oldKindsShare);
    return this.#kindsFor(to)
      .filter(() => random.chance(share))
      .flatMap((messages) => {
        const [oldest, newest] = [1, messages.length];
        const end = random.pick([oldest, newest, newest, random.between(oldest, newest)]);
        return messages.slice(Math.max(0, end - random.pick(CHOICES.oldMessagesPerKind)), end);
      })
      .map(({ envelope }) => envelope);
  }

  /** Returns the last `count` messages of each kind whose sender's term was at most `termMax`. */
  latest(to: NodeId, count: number, termMax: number): readonly Envelope[] {
    return this.#kindsFor(to)
      .flatMap((messages) => messages.filter(({ term }) => term <= termMax).slice(-count))
      .map(({ envelope }) => envelope);
  }

  /** Returns the messages of the sender's term that the link has lost, in order. */
  lostIn(term: number, from: NodeId, to: NodeId): readonly Envelope[] {
    const lost = this.#lost.get(`${from} ${to}`) ?? [];
    return lost.filter((message) => message.term === term).map(({ envelope }) => envelope);
  }

  #kindsFor(to: NodeId): readonly (readonly ArchivedMessage[])[] {
    return [...(this.#messages.get(to)?.values() ?? [])];
  }
}

/** Tells a refusal from a success, whatever the fields are called. */
function flagsOf(reply: unknown): string {
  return isRecord(reply)
    ? Object.values(reply)
        .filter((value) => typeof value === 'boolean')
        .join()
    : '';
}
