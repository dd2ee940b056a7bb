import type { Context } from '../node/node.ts';
import { withInstead } from '../node/with-instead.ts';
import { numberOfNextCall } from './calls.ts';
import type { Diary } from './diary.ts';
import { exchangeFunctions, type Callable, type Module } from './exchange.ts';
import { NodeContext } from './node-context.ts';
import type { NotedCall, Trial } from './trial-data.ts';

/**
 * A failing run is played again and again while the reference answers some of the calls in the place of the code under test: where
 * that puts it right, those calls are at fault. This is the side that holds the code; `suite/cause` says which calls are tried.
 */

/** The calls that one life makes. */
export class TrialCalls {
  readonly #trial: Trial;
  readonly #diary: Diary | undefined;
  /** The context that a hurried one stands for: a function that is called with it isn't hurried too. */
  readonly #unhurried = new Map<unknown, Context>();
  #made = 0;
  /** Those since they were last taken, in order. */
  #calls: NotedCall[] = [];

  constructor(trial: Trial, diary?: Diary) {
    this.#trial = trial;
    this.#diary = diary;
  }

  /** Counts a call, and says whether the reference answers it. */
  isForReference(name: string): boolean {
    const number = numberOfNextCall();
    this.#calls.push({ function: name, ...(number !== undefined && { number }) });
    const { own, call } = this.#trial;
    return call === this.#made++ || (own !== undefined && !own.includes(name));
  }

  /** A call that nobody else can answer. */
  noteOwn(name: string): void {
    this.#calls.push({ function: name, isOwn: true });
  }

  /** Makes the call that was counted last. */
  make(call: (args: unknown[]) => unknown, args: readonly unknown[]): unknown {
    const at = this.#calls.length - 1;
    const noted = this.#calls[at] as NotedCall;
    const isHurried = this.#trial.hurried === noted.function || this.#trial.hurried === this.#made - 1;
    const given = args
      .map((arg) => this.#unhurried.get(arg) ?? arg)
      .map((arg) => (isHurried && arg instanceof NodeContext ? this.#hurry(arg) : arg));
    const result = this.#watch(() => call(given));
    if (result instanceof Promise) this.#calls[at] = { ...noted, mayWait: true };
    return result;
  }

  #hurry(ctx: Context): Context {
    const hurried = withInstead(ctx, { persist: () => Promise.resolve(void ctx.persist()) });
    this.#unhurried.set(hurried, ctx);
    return hurried;
  }

  /** Notes what the call does if it is the watched one. */
  #watch(call: () => unknown): unknown {
    const diary = this.#diary;
    if (!diary || this.#made - 1 !== this.#trial.watched) return call();
    diary.begin();
    const end = (): void => diary.end();
    const result = call();
    if (result instanceof Promise) result.then(end, end);
    else end();
    return result;
  }

  take(): readonly NotedCall[] {
    const calls = this.#calls;
    this.#calls = [];
    return calls;
  }
}

/** Of the node whose step is in hand: one ends before another begins. */
let inHand: TrialCalls | undefined;

export function takeInHand(calls: TrialCalls | undefined): void {
  inHand = calls;
}

/** Handlers that a submission may have, and the reference needn't. Helpers have other names: they are part of whoever calls them. */
const HANDLER = /^on[A-Z]/;

function notedOwn(yours: Callable, name: string): Callable {
  return function (this: unknown, ...args: unknown[]): unknown {
    inHand?.noteOwn(name);
    return yours.apply(this, args);
  };
}

/** The module under test, with the reference behind each of its functions. */
export function trialModule(module: Module, reference: Module): Module {
  return exchangeFunctions(module, (yours, name) => {
    const { owner, answer } = functionIn(reference, name);
    if (!answer) return HANDLER.test(name) ? notedOwn(yours, name) : yours;
    return function (this: unknown, ...args: unknown[]): unknown {
      const calls = inHand;
      if (!calls) return yours.apply(this, args);
      return calls.isForReference(name)
        ? answer.apply(owner, args)
        : calls.make((given) => yours.apply(this, given), args);
    };
  });
}

function functionIn(module: Module, path: string): { readonly owner?: unknown; readonly answer?: Callable } {
  const [first = '', method] = path.split('.');
  const owner = method === undefined ? undefined : module[first];
  const answer = method === undefined ? module[first] : (owner as Module | undefined)?.[method];
  return typeof answer === 'function' ? { owner, answer: answer as Callable } : {};
}
