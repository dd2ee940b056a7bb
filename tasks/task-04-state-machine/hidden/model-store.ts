import { canonicalText, shuffled, withFieldsReversed, type Random } from '#harness/suite';
import type { Command, Plain } from '#tasks/task-04-state-machine';
import { anyFailure, cas, found, get, noop, okNull, remove, set, type Step } from './commands.ts';
import { drawKeys, drawLookAlike, drawValue } from './values.ts';

const unknownOperations: readonly string[] = [
  'increment',
  'PUT',
  'set',
  'del',
  'read',
  'putAll',
  '',
  'constructor',
  '__proto__',
];

/** Tracks the expected contents of a state machine, and draws commands that use those keys and values. */
export class ModelStore {
  readonly contents = new Map<string, Plain>();
  readonly #random: Random;
  readonly #keys: readonly string[];
  readonly #drawn: Command[] = [];

  constructor(random: Random) {
    this.#random = random;
    this.#keys = drawKeys(random);
  }

  /** Applies the command, and returns it with its expected result. */
  execute(command: Command): Step {
    const { contents } = this;
    if (command.op === 'get') return [command, found(contents.get(command.key) ?? null)];
    if (command.op === 'cas' && canonicalText(contents.get(command.key)) !== canonicalText(command.expected))
      return [command, anyFailure];
    if (command.op === 'put' || command.op === 'cas') contents.set(command.key, command.value);
    else if (command.op === 'delete') contents.delete(command.key);
    else if (unknownOperations.includes(command.op)) return [command, anyFailure];
    return [command, okNull];
  }

  drawCommand(): Command {
    const random = this.#random;
    const command = random.chance(0.15) && this.#drawn.length > 0 ? random.pick(this.#drawn) : this.#drawNewCommand();
    this.#drawn.push(command);
    return command;
  }

  /** Draws commands that delete every key and put it back, with its own value or with another key's. */
  drawRebuild(): Command[] {
    const entries = shuffled([...this.contents], this.#random);
    const shift = this.#random.between(0, 1);
    return [
      ...entries.map(([key]) => remove(key)),
      ...entries.map(([key], i) => set(key, withFieldsReversed(entries.at(i - shift)?.[1]))),
    ];
  }

  #drawNewCommand(): Command {
    const random = this.#random;
    const key = random.pick(random.chance(0.5) && this.contents.size > 0 ? [...this.contents.keys()] : this.#keys);
    const stored = this.contents.get(key) ?? null;
    const put = (): Command => set(key, drawValue(random));
    if (!this.contents.has(key) && !random.chance(0.5)) return put();
    const similar = drawLookAlike(random, stored);
    return random.pick<() => Command>([
      () => get(key),
      put,
      () => get(key),
      () => set(key, similar),
      () => remove(key),
      () => cas(key, withFieldsReversed(stored), drawValue(random)),
      () => cas(key, withFieldsReversed(stored), random.pick([similar, stored, null])),
      () => cas(key, similar, 'new'),
      () => cas(key, similar, random.pick([stored, similar])),
      () => noop,
      () => ({ ...cas(key, stored, 'new'), op: random.pick(unknownOperations) }) as Command,
    ])();
  }
}
