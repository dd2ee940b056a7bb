import { defined } from '../kernel/invariant.ts';
import { Interner, type Id, type MessageId } from './ids.ts';
import { ABSENT, PairTable } from './pair-table.ts';

export type QueueId = Id<'queue'>;

/** Immutable queues of the messages in flight, for models whose network delivers in order. */
export class MessageQueues {
  readonly #queues = new Interner<readonly MessageId[], QueueId>();
  readonly #appended = new PairTable<QueueId, MessageId, QueueId>();
  readonly #withoutOldest: QueueId[] = [];
  readonly empty = this.#idOf([]);

  append(queue: QueueId, messageId: MessageId): QueueId {
    let next = this.#appended.get(queue, messageId);
    if (next === ABSENT) {
      next = this.#idOf([...this.#queues.item(queue), messageId]);
      this.#appended.add(queue, messageId, next);
    }
    return next;
  }

  oldest(queue: QueueId): MessageId {
    return defined(this.#queues.item(queue)[0], 'a message in the queue');
  }

  withoutOldest(queue: QueueId): QueueId {
    return (this.#withoutOldest[queue] ??= this.#idOf(this.#queues.item(queue).slice(1)));
  }

  #idOf(messageIds: readonly MessageId[]): QueueId {
    return this.#queues.idOf(messageIds.join(), () => messageIds);
  }
}
