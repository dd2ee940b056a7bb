import { canonicalText } from '../../kernel/plain.ts';
import type { Message, NodeId } from '../../node/node.ts';
import type { ObservedRun, Reaction } from '../reactions.ts';

/** A request that went straight to a server. */
export interface DirectRequest {
  readonly message: unknown;
  readonly hasResult: () => boolean;
}

/** Sends requests straight to servers, and finds their results in the trace. */
export class RequestLog {
  readonly #run: ObservedRun;
  readonly #sender: NodeId | undefined;
  /** The replies so far, by the text of their request. */
  readonly #replies = new Map<string, unknown[]>();
  #eventsRead = 0;

  /** With a `sender`, the requests are that node's messages. */
  constructor(run: ObservedRun, sender: NodeId | undefined) {
    this.#run = run;
    this.#sender = sender;
  }

  track(message: unknown, isResult: (reply: unknown) => boolean): DirectRequest {
    const replies = this.#replies.getOrInsertComputed(canonicalText(message), () => []);
    return {
      message,
      hasResult: () => {
        this.#readEvents();
        return replies.some(isResult);
      },
    };
  }

  send(server: NodeId, { message }: DirectRequest): Reaction {
    return this.#sender === undefined
      ? { do: 'ask', node: server, message }
      : { do: 'inject', from: this.#sender, to: server, message: message as Message };
  }

  #readEvents(): void {
    const { events } = this.#run;
    for (; this.#eventsRead < events.length; this.#eventsRead++) {
      const event = events[this.#eventsRead];
      if (event?.kind !== 'leave') continue;
      const { departure } = event;
      if (departure.kind === 'answer' || (departure.kind === 'reply' && departure.to === this.#sender))
        this.#replies.get(canonicalText(departure.request))?.push(departure.reply);
    }
  }
}
