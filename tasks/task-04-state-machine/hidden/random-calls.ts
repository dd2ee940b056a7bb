import { canonicalText, drawList, edgeValues, shuffled, withFieldsReversed, type Random } from '#harness/suite';
import type { Command, Plain } from '#tasks/task-04-state-machine';
import { anyFailure, cas, found, get, noop, okNull, remove, set, type Step } from './calls.ts';

/** Groups of keys that careless code confuses with each other, or with its own fields. */
const keyGroups: readonly (readonly string[])[] = [
  ['a', 'b', 'c'],
  ['a', 'A', 'a ', ''],
  ['1', '01', '1.0', '10', '9'],
  ['__proto__', 'constructor', 'toString'],
  ['toJSON', 'length', 'hasOwnProperty', 'valueOf'],
  ['lastApplied', 'index', 'next', 'size'],
  ['ok', 'value', 'error', 'op', 'key'],
  ['a', 'a.b', 'a/b', 'ab', '$a', '_a'],
  ['a,b', 'a:b', 'a=b', 'a"', 'a\\', 'a\n'],
  ['é', 'e\u0301', '😀', '😁'],
  ['Aa', 'BB', 'aA'],
  ['', 'null', 'undefined'],
  ['1', '2'].map((end) => 'k'.repeat(300) + end),
];

const drawKeys = (random: Random): readonly string[] => random.pick(keyGroups);

const unusualValues: readonly Plain[] = [
  ...[0.1 + 0.2, 1e21, 1e-9, Number.MAX_SAFE_INTEGER, 'undefined', '[]', '2020-01-01T00:00:00.000Z', ' a\n', '"\\'],
  { ok: false, error: 'no such key' },
  [[[[[[[{ a: 1, b: 2 }]]]]]]],
  Array.from({ length: 120 }, (_, i) => i % 11),
  'long'.repeat(300),
];

/** Draws a JSON value. */
function drawValue(random: Random, depth = 3): Plain {
  const kind = random.between(0, depth === 0 ? 2 : 5);
  if (kind < 3) return random.pick(kind === 2 && depth >= 2 ? unusualValues : edgeValues);
  if (kind === 3) return drawList(random, 3, () => drawValue(random, depth - 1));
  const keys = drawKeys(random);
  return Object.fromEntries(drawList(random, 3, () => [random.pick(keys), drawValue(random, depth - 1)]));
}

const fieldsOf = (value: object): [string, Plain][] => Object.entries(value) as [string, Plain][];

/** Draws a value that differs from `value` in at most one detail. */
function drawLookAlike(random: Random, value: Plain): Plain {
  if (typeof value !== 'object' || value === null) return random.pick(scalarLookAlikes(value));
  const fields = fieldsOf(value);
  if (fields.length === 0 || !random.chance(0.65)) return random.pick(containerLookAlikes(value));
  const [key, item] = random.pick(random.chance(0.5) ? fields : fields.slice(-1));
  const changed = drawLookAlike(random, item);
  return Array.isArray(value) ? value.with(Number(key), changed) : Object.fromEntries([...fields, [key, changed]]);
}

function scalarLookAlikes(value: Plain): readonly Plain[] {
  const common = [JSON.stringify(value), [value], null];
  if (typeof value === 'number')
    return [value + 1, value * (1 + Number.EPSILON), value + 2 ** 32, 0 - value, ...common];
  if (typeof value === 'string')
    return [`${value} `, value.toUpperCase(), value.replace(/.$/u, '?'), value.normalize('NFD'), ...common];
  return [Number(value), !value, '', ...common];
}

function containerLookAlikes(value: object): readonly Plain[] {
  const fields = fieldsOf(value);
  const items = fields.map(([, item]) => item);
  if (Array.isArray(value))
    return [items.slice(0, -1), [...items, items.at(-1) ?? null], items.toReversed(), Object.fromEntries(fields)];
  const variants: (readonly [string, Plain])[][] = [
    fields.slice(1),
    [...fields, ['extra', null]],
    fields.map(([key, item], i) => [i === 0 ? `${key}2` : key, item]),
    fields.map(([key], i) => [key, items.at(i - 1)]),
  ];
  return [...variants.map((variant) => Object.fromEntries(variant)), items, fields];
}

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
    const drawPut = (): Command => set(key, drawValue(random));
    if (!this.contents.has(key) && !random.chance(0.5)) return drawPut();
    const similar = drawLookAlike(random, stored);
    return random.pick<() => Command>([
      () => get(key),
      drawPut,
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
