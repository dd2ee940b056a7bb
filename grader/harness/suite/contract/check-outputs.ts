import { ContractError } from '../../cluster/code-error.ts';
import type { Callable } from '../../cluster/wrap-functions.ts';
import { isRecord } from '../../kernel/plain.ts';
import { copyText, safeCopy } from '../../protocol/safe-copy.ts';
import { andThen } from '../../node/eventually.ts';
import { isMessage } from '../../node/node.ts';
import type { LoadedModule } from '../../protocol/node-factory.ts';
import { describeType, findTypeMismatch, type Contract, type TypeMismatch, type TypeName } from './shapes.ts';
import { wrong, type PathKey, type WrongFact } from '../../trace/wrong-fact.ts';

/** The pure call that starts checking outputs against a `Contract`, or stops if it has no argument. */
export const CHECK_OUTPUTS = '$checkOutputs';

/** The methods of `ctx` that take a message or reply, with the position of that argument. */
const MESSAGE_POSITIONS = new Map<unknown, number>([
  ['send', 1],
  ['rpc', 1],
  ['broadcast', 0],
  ['reply', 0],
]);
const VALUE_ITEMS_MAX = 100;
const VALUE_LENGTH = 70;

/**
 * Returns a copy of the module whose exports throw a `ContractError` if they return, send or store a value of the wrong
 * type. They check nothing while `activeContract` returns undefined.
 */
export function withCheckedOutputs(
  module: LoadedModule,
  exports: readonly string[],
  activeContract: () => Contract | undefined,
): LoadedModule {
  const checked: Record<string, unknown> = { ...module };
  const wrap = (name: string, owner: LoadedModule, key: string): Callable => {
    const call: Callable = (...args) => (owner[key] as Callable)(...args);
    return (...args) => {
      const contract = activeContract();
      return contract ? new OutputChecker(name, contract).run(call, args) : call(...args);
    };
  };
  // Optional handlers are not among the required `exports`.
  const functions = Object.keys(module).filter((name) => typeof module[name] === 'function');
  for (const name of new Set([...exports, ...functions])) {
    const [first = '', member] = name.split('.');
    checked[first] =
      member === undefined
        ? wrap(name, module, first)
        : {
            __proto__: module[first],
            ...(checked[first] as object),
            [member]: wrap(name, module[first] as LoadedModule, member),
          };
  }
  return checked;
}

class OutputChecker {
  readonly #name: string;
  readonly #contract: Contract;

  constructor(name: string, contract: Contract) {
    this.#name = name;
    this.#contract = contract;
  }

  run(call: Callable, args: readonly unknown[]): unknown {
    const { result = 'unknown' } = this.#contract.functions[this.#name] ?? {};
    // An example's state may lack the fields that it doesn't need.
    const knownPaths = this.#stateMismatches(args[0]).map(({ path }) => path);
    const checkState = (): void => {
      const mismatch = this.#stateMismatches(args[0]).find(({ path }) => !knownPaths.includes(path));
      if (mismatch)
        this.#fail(
          `After ${this.#name}, state${mismatch.path} is ${textOf(mismatch.value)}`,
          mismatch,
          wrong.state(...keysOf(mismatch)),
        );
    };
    const returned = call(...args.map((arg) => this.#withCheckedMessages(arg)));
    // Check the state before waiting for an async result, because its promise may never settle.
    try {
      checkState();
    } catch (error) {
      if (returned instanceof Promise) returned.catch(() => undefined);
      throw error;
    }
    return andThen(returned, (value) => {
      if (returned instanceof Promise) checkState();
      this.#check('result', value, result === 'unknown' ? this.#messageType(value) : result);
      return value;
    });
  }

  #stateMismatches(state: unknown): readonly TypeMismatch[] {
    const { functions, shapes } = this.#contract;
    const shape = shapes[functions[this.#name]?.state ?? 'unknown'];
    if (!isRecord(state) || !shape || !('fields' in shape)) return [];
    return Object.entries(shape.fields).flatMap(
      ([key, type]) => findTypeMismatch(state[key], type, shapes, `.${key}`) ?? [],
    );
  }

  /** Wraps an argument if it is the context. */
  #withCheckedMessages(arg: unknown): unknown {
    if (!isRecord(arg) || typeof arg['send'] !== 'function' || Object.isFrozen(arg)) return arg;
    return new Proxy(arg, {
      get: (context, key) => {
        const [member, position] = [Reflect.get(context, key) as unknown, MESSAGE_POSITIONS.get(key)];
        if (position === undefined || typeof member !== 'function') return member;
        return (...args: unknown[]) => {
          this.#check(key === 'reply' ? 'reply' : 'send', args[position], this.#messageType(args[position]));
          return (member as Callable).apply(context, args);
        };
      },
    });
  }

  #messageType(value: unknown): TypeName {
    const { messages } = this.#contract;
    return (isMessage(value) && Object.hasOwn(messages, value.type) && messages[value.type]) || 'unknown';
  }

  #check(output: 'result' | 'send' | 'reply', value: unknown, type: TypeName): void {
    const mismatch = findTypeMismatch(value, type, this.#contract.shapes);
    if (!mismatch) return;
    const place = mismatch.path.startsWith('.') ? mismatch.path.slice(1) : `item ${mismatch.path}`;
    const detail = mismatch.path === '' ? '' : `. Its ${place} is ${textOf(mismatch.value)}`;
    const keys = keysOf(mismatch);
    const [verb, fact] =
      output === 'result'
        ? ['returned', wrong.result(...keys)]
        : ['sent', wrong.action(output, value, keys[0]?.toString())];
    this.#fail(`${this.#name} ${verb} ${textOf(value)}${detail}`, mismatch, fact);
  }

  #fail(text: string, { type }: TypeMismatch, fact: WrongFact): never {
    throw new ContractError(`${text}, but the contract requires ${describeType(type, this.#contract.shapes)}.`, fact);
  }
}

function textOf(value: unknown): string {
  return copyText(safeCopy(value, VALUE_ITEMS_MAX).value, VALUE_LENGTH);
}

/** Splits a path such as `.entries[2].term` into its keys. */
function keysOf({ path }: TypeMismatch): readonly PathKey[] {
  return [...path.matchAll(/\.([^.[]*)|\[(\d+)\]/g)].map(([, name, index]) => name ?? Number(index));
}
