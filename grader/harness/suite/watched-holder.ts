import type { Birth, HeldNode, StepInput } from '../cluster/held-node.ts';
import { isRecord } from '../kernel/plain.ts';
import type { NodeEvent } from '../node/node.ts';
import type { Holder, Instance, LoadFault, PureCall, PureOutcome } from './holder.ts';

/** So many lines of what the code prints are shown. */
export const OUTPUT_LINES = 20;

/** Something that the code under test was asked for, and in which row or scenario. */
interface Ask {
  readonly instance: Instance;
  readonly during: string;
  readonly about: string | { readonly node: string; readonly event: NodeEvent };
}

interface Printed {
  readonly output: readonly string[];
}

/**
 * The holder of the code under test, as the verbs use it. It notes what the code has been asked for and not answered: that is
 * where it hangs, if it does. Each answer is a sign of life, and has what the code printed.
 */
export class WatchedHolder implements Holder {
  readonly width: number;
  readonly swappable: readonly string[];
  /** The row, scenario or model in hand: what is asked from now on belongs to it. */
  during = '';
  /** What the code has printed in this test, if only its first lines. */
  printed: readonly string[] = [];
  readonly #holder: Holder;
  readonly #onAnswer: () => void;
  /** The oldest first: whoever holds the code answers in order. */
  #open: Ask[] = [];

  constructor(holder: Holder, onAnswer: () => void) {
    this.width = holder.width;
    this.swappable = holder.swappable;
    this.#holder = holder;
    this.#onAnswer = onAnswer;
  }

  /** Another test begins. */
  begin(): void {
    this.during = '';
    this.printed = [];
    this.#open = [];
  }

  /** Such as `S2 was handling AppendEntries of S1, in “two leaders”`; undefined where nothing is asked. */
  whatHangs(): string | undefined {
    const [ask] = this.#open;
    if (!ask) return undefined;
    const { about, during } = ask;
    const what =
      typeof about === 'string' ? `${about} was under way` : `${about.node} was handling ${described(about.event)}`;
    return during === '' ? what : `${what}, in “${during}”`;
  }

  load(instance: Instance): Promise<LoadFault | undefined> {
    return this.#holder.load(instance);
  }

  openNode(instance: Instance, birth: Birth, swapped?: string): HeldNode | Promise<HeldNode> {
    return this.#watchNode(instance, birth, this.#holder.openNode(instance, birth, swapped));
  }

  openBench(instance: Instance, birth: Birth): HeldNode | Promise<HeldNode> {
    return this.#watchNode(instance, birth, this.#holder.openBench(instance, birth));
  }

  callPure(instance: Instance, call: PureCall): PureOutcome | Promise<PureOutcome> {
    const ask = this.#ask(instance, call.call);
    return this.#answered(ask, this.#holder.callPure(instance, call));
  }

  #watchNode(instance: Instance, { node }: Birth, held: HeldNode | Promise<HeldNode>): HeldNode | Promise<HeldNode> {
    const { during } = this;
    const watched = (inner: HeldNode): HeldNode => ({
      born: inner.born,
      durable: inner.durable,
      ...(inner.fault && { fault: inner.fault }),
      step: (input: StepInput) => {
        const ask = this.#ask(instance, { node, event: input.event }, during);
        return this.#answered(ask, inner.step(input));
      },
      close: () => inner.close(),
    });
    return held instanceof Promise ? held.then(watched) : watched(held);
  }

  #ask(instance: Instance, about: Ask['about'], during = this.during): Ask {
    const ask = { instance, during, about };
    this.#open.push(ask);
    return ask;
  }

  #answered<Answer extends Printed>(ask: Ask, answer: Answer | Promise<Answer>): Answer | Promise<Answer> {
    if (answer instanceof Promise) return answer.then((one) => this.#close(ask, one));
    return this.#close(ask, answer);
  }

  #close<Answer extends Printed>(ask: Ask, answer: Answer): Answer {
    this.#open.splice(this.#open.indexOf(ask), 1);
    // The other instances only repeat what this one does.
    if (answer.output.length > 0 && ask.instance === 0 && this.printed.length < OUTPUT_LINES)
      this.printed = [...this.printed, ...answer.output].slice(0, OUTPUT_LINES);
    this.#onAnswer();
    return answer;
  }
}

function described(event: NodeEvent): string {
  switch (event.kind) {
    case 'message':
      return `${event.message.type} of ${event.from}`;
    case 'reply':
      return `the reply of ${event.from} to ${event.request.type}`;
    case 'timer':
      return `its timer “${event.name}”`;
    case 'client':
      // On a table's bench the event names the function that is called.
      return isRecord(event.message) && typeof event.message['call'] === 'string'
        ? event.message['call']
        : 'a client’s request';
    case 'start':
      return 'its start';
    case 'durable':
      return 'the end of a write';
  }
}
