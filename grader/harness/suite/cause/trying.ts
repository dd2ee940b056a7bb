import type { Birth, HeldNode, StepInput, StepOutput } from '../../cluster/held-node.ts';
import type { Doing, NotedCall, Trial } from '../../cluster/trial-data.ts';
import type { NodeEvent, NodeId } from '../../node/node.ts';
import type { Holder, Instance, LoadFault, PureCall, PureOutcome } from '../holder.ts';

/** A call of the code under test: which life of which node made it, or which call of a row, and the how-manieth it was there, from 0. */
export interface MadeCall extends NotedCall {
  readonly life: string;
  readonly call: number;
  /** What the node was handling. */
  readonly during?: { readonly node: NodeId; readonly event: NodeEvent };
}

export type OwnCall = Pick<MadeCall, 'function' | 'during'>;

/** Who answers in a whole run. */
export interface Tried extends Pick<Trial, 'own'> {
  /** A call that the reference answers in any case. */
  readonly call?: MadeCall;
  /** A call of which all is noted. */
  readonly watched?: MadeCall;
  /** A function, or one call, that doesn't wait for its writes. */
  readonly hurried?: string | MadeCall;
}

/** The code on trial, of which the reference answers some calls. It notes the calls that are made, in order. */
export class TryingHolder implements Holder {
  readonly width: number;
  readonly swappable: readonly string[];
  readonly calls: MadeCall[] = [];
  /** Calls of functions that the reference doesn't have. */
  readonly ownCalls: OwnCall[] = [];
  /** What the watched call did, in order. */
  readonly doings: Doing[] = [];
  readonly #holder: Holder;
  readonly #tried: Tried;
  /** Hears how much is done, and may put an end to it by throwing. */
  readonly #spend: (work: number) => void;
  readonly #made = new Map<string, number>();
  #pureCalls = 0;

  constructor(holder: Holder, tried: Tried, spend: (work: number) => void) {
    this.width = holder.width;
    this.swappable = holder.swappable;
    this.#holder = holder;
    this.#tried = tried;
    this.#spend = spend;
  }

  /** One evaluation of the code serves them all: whether it keeps something outside the state is judged by now. */
  load(_instance: Instance): Promise<LoadFault | undefined> {
    return this.#holder.load(0);
  }

  openNode(_instance: Instance, birth: Birth, swapped?: string): HeldNode | Promise<HeldNode> {
    return this.#open(birth, (given) => this.#holder.openNode(0, given, swapped));
  }

  openBench(_instance: Instance, birth: Birth): HeldNode | Promise<HeldNode> {
    return this.#open(birth, (given) => this.#holder.openBench(0, given));
  }

  callPure(_instance: Instance, call: PureCall): PureOutcome | Promise<PureOutcome> {
    this.#spend(1);
    const life = `call ${this.#pureCalls++}`;
    const heard = (outcome: PureOutcome): PureOutcome => {
      for (const noted of outcome.calls ?? []) this.#note(life, noted);
      return outcome;
    };
    const outcome = this.#holder.callPure(0, { ...call, trial: this.#trialIn(life) });
    return outcome instanceof Promise ? outcome.then(heard) : heard(outcome);
  }

  #open(birth: Birth, open: (birth: Birth) => HeldNode | Promise<HeldNode>): HeldNode | Promise<HeldNode> {
    const life = `${birth.node} ${birth.stack ?? ''} ${birth.life}`;
    const heard = (held: HeldNode): HeldNode => ({
      born: held.born,
      durable: held.durable,
      ...(held.fault && { fault: held.fault }),
      step: async (input: StepInput): Promise<StepOutput> => {
        const output = await held.step(input);
        this.#spend(1 + output.effects.length);
        this.doings.push(...(output.doings ?? []));
        for (const noted of output.calls ?? []) this.#note(life, noted, { node: birth.node, event: input.event });
        return output;
      },
      close: () => held.close(),
    });
    const opened = open({ ...birth, trial: this.#trialIn(life) });
    return opened instanceof Promise ? opened.then(heard) : heard(opened);
  }

  #trialIn(life: string): Trial {
    const { own, call, watched, hurried } = this.#tried;
    const hurry = typeof hurried === 'string' ? { hurried } : hurried?.life === life && { hurried: hurried.call };
    return {
      ...hurry,
      ...(own && { own }),
      ...(call?.life === life && { call: call.call }),
      ...(watched?.life === life && { watched: watched.call }),
    };
  }

  #note(life: string, noted: NotedCall, during?: MadeCall['during']): void {
    if (noted.isOwn) {
      this.ownCalls.push({ function: noted.function, ...(during && { during }) });
      return;
    }
    const call = this.#made.get(life) ?? 0;
    this.#made.set(life, call + 1);
    this.calls.push({ ...noted, life, call, ...(during && { during }) });
  }
}
