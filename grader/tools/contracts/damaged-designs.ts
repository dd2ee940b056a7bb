import { readFileSync } from 'node:fs';
import { randomFor } from '../../harness/kernel/random.ts';
import { contracts } from '../../protocols/contracts.generated.ts';
import type { Task } from '../../grading/results/model.ts';
import type { Variant } from '../../testing/harness/variants.ts';
import { referenceIn } from '../../grading/workbook/solutions.ts';

/** Expressions that replace the chosen `value`. `MISSING` removes a field, or leaves a hole in an array. */
const DAMAGES = [
  'MISSING',
  'undefined',
  'null',
  'Array.isArray(value) ? [...value, undefined] : [value]',
  'Array.isArray(value) ? [, ...value] : {}',
  "typeof value === 'string' ? 7 : JSON.stringify(value)",
  'Array.isArray(value) ? new Set(value) : NaN',
];
const DEPTH_MAX = 3;

/** Wrappers for a function `f`, by the kind of output that they damage. */
const WRAPPERS = {
  result:
    '(...args) => { const result = f(...args); return result instanceof Promise ? result.then(damage) : damage(result); }',
  message: `(...args) => f(...args.map((ctx) => typeof ctx?.send !== 'function' ? ctx : new Proxy(ctx, { get: (_, key) => {
    const position = { send: 1, rpc: 1, broadcast: 0, reply: 0, decide: 0, apply: 1 }[key];
    return typeof position === 'number' ? (...all) => ctx[key](...all.map((one, i) => (i === position ? damage(one) : one))) : ctx[key];
  } })))`,
  state: `(state, ...args) => {
    const before = Object.values(state).map((value) => JSON.stringify(value));
    const result = f(state, ...args);
    const changed = Object.keys(state).filter((key, i) => JSON.stringify(state[key]) !== before[i]);
    const key = changed[choices[0] % changed.length];
    if (key !== undefined) state[key] = damage(state[key]);
    return result;
  }`,
};

/** Returns seeded variants of a task's reference that return, send or store holes, missing fields and wrong types. */
export function damagedDesigns(root: string, { id, manifest }: Task, count: number, seed: number): Variant[] {
  const reference = readFileSync(referenceIn(root, id) ?? '', 'utf8');
  const random = randomFor(seed, `damage ${id}`);
  const targets = manifest.exports.flatMap((name) => {
    const { result, state } = contracts[id]?.functions[name] ?? {};
    const hasResult = result !== 'unknown' || state === undefined || state === 'unknown';
    const outputs = [...(hasResult ? ['result', 'result'] : []), ...(state === undefined ? [] : ['message', 'state'])];
    return outputs.map((output) => ({ name, output: output as keyof typeof WRAPPERS }));
  });
  return Array.from({ length: count }, () => {
    const { name, output } = random.pick(targets);
    const damage = random.pick(DAMAGES);
    const choices = Array.from({ length: 1 + (random.next() % (DEPTH_MAX + 1)) }, () => random.next() % 840);
    const [owner = '', member] = name.split('.');
    const wrapped = member === undefined ? `wrap(${name})` : `{ ...${owner}, ${member}: wrap(${name}.bind(${owner})) }`;
    const code = `${reference.replace(new RegExp(`^export (?=(async function|function|const) ${owner}\\b)`, 'm'), '')}
const damagedExport = (() => {
  const [MISSING, choices] = [Symbol(), [${choices.join()}]];
  const damageAt = (value, depth) => {
    const keys = typeof value === 'object' && value !== null ? Object.keys(value) : [];
    if (keys.length === 0 || depth === choices.length) return ${damage};
    // Nested data is chosen more often than a number or a string.
    const nested = keys.filter((key) => typeof value[key] === 'object');
    const weighted = [...keys, ...nested, ...nested];
    const key = weighted[choices[depth] % weighted.length];
    const copy = Array.isArray(value) ? [...value] : { ...value };
    copy[key] = damageAt(value[key], depth + 1);
    if (copy[key] === MISSING) delete copy[key];
    return copy;
  };
  const damage = (value) => [damageAt(value, 1)].find((damaged) => value !== undefined && damaged !== MISSING);
  const wrap = (f) => ${WRAPPERS[output]};
  return ${wrapped};
})();
export { damagedExport as ${owner} };
`;
    return { name: `${name}, ${output} at ${choices.join('/')}: ${damage}`, task: id, code };
  });
}
