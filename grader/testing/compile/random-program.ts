import { randomFor } from '../../harness/kernel/random.ts';

/**
 * A grammar of programs that terminate and record their side effects with `log`. In a rule, `E` stands for an
 * expression, `S` for a statement, `V` for a variable and `T` for text. Each list starts with its leaves.
 */
const rules = {
  V: ['a', 'b', '$iteration', '$iteration2', '$limits', '$harness', '$probe', '$setHooks', '$exports', '__proto__'],
  T: ['x', '-->', '<!--', '<!-->', 'import(x)', 'import (x)', '$iteration', '$harness.', 'é😀', 'eval(x)'],
  E: [
    ...['1', 'V', 'null', '"T"', '/T/.source', 'o.watched', 'n-->0', '1<! --n', 'String.raw`\\nT`'],
    ...['log(E)', '(E, E)', '(E && E)', '(E ?? E)', '(E ? E : E)', '(E + E)', '!E', 'typeof E', 'void E', '(V = E)'],
    ...[
      '[E, ...[E], , E]',
      '({ V, [E]: E })',
      'Object.keys({ V })',
      '`T${E}T${E}`',
      'tag`T${E}\\T`',
      '/(?<!--)T/.test(E)',
    ],
    ...['o.import(E)', '({ import(x) { return x; } }).import(E)', 'o.eval(E)', 'o[log("import")](E)', 'o.none?.b.c(E)'],
    ...['(o?.import)(E)', '(0, o.import)(E)', '(o.watched ||= E)', 'delete o[E]', '(await E)', 'new Array(E, E)'],
    ...['(await (async () => E)())', '(await (async (V) => { S })(E))', '({ key: () => 1 }).key.name'],
  ],
  S: [
    ...['log(V);', 'o.watched = [V];', 'n++;'],
    ...['E;', 'log(E);', 'V = [E];', 'o.watched = [E, E];', 'o[log("list")] = [E];', 'o.list = o.list.concat(E);'],
    ...['[V, V] = [E, E];', '({ V = E } = { V });', '{ let V = 2; S S }', 'if (E) S else S', 'if (E) return E;'],
    ...[
      'for (let i = 0; i < 2; i++) S',
      'for (const V of [1, 2]) { S }',
      'for (const key in { V }) S',
      'do S while (0);',
    ],
    ...['for await (const x of [E]) S', 'for (;;) { S break; }', 'for (const x of [1, 2]) { if (E) continue; S }'],
    ...['L: for (const x of [1, 2]) for (;;) { S if (E) break L; continue L; }', 'L: { if (E) break L; S }'],
    ...[
      'switch (E) { case E: S default: S }',
      'try { S throw E; } catch (e) { log(e); } finally { S }',
      '{ /*! T */ S }',
    ],
  ],
} as const;
const LEAVES = { V: rules.V.length, T: rules.T.length, E: 9, S: 3 } as const;
const DEPTH_MAX = 4;

/** Returns the body of an async function for `asModule`. */
export function randomProgram(seed: number): string {
  const random = randomFor(seed, 'program');
  let labels = 0;
  const expand = (rule: string, depth: number): string =>
    rule.replaceAll(/\bL\b/g, `label${++labels}`).replaceAll(/(?<![A-Za-z])[ESV]\b|T(?![a-z])/g, (symbol) => {
      const kind = symbol as keyof typeof rules;
      return expand(random.pick(depth < DEPTH_MAX ? rules[kind] : rules[kind].slice(0, LEAVES[kind])), depth + 1);
    });
  return `let ${rules.V.map((name, i) => `${name} = ${i}`).join(', ')}; ${expand('S S S S', 0)}`;
}

/** Wraps a function body in a module whose `run` returns the body's side effects in order, then its outcome. */
export function asModule(body: string): string {
  return `export async function run() {
    const events = [];
    const log = (value) => (events.push(JSON.stringify(value) ?? typeof value), value);
    const tag = (strings, ...values) => log([strings, strings.raw, Object.isFrozen(strings), values]);
    let n = 3;
    let o = {
      list: [],
      get watched() { return log('get').length; },
      set watched(value) { log(['set', value]); },
      import(value) { return log([this === o, value]); },
      eval(value) { return log(value); },
    };
    try {
      log(await (async () => { ${body} })());
    } catch (error) {
      log(['thrown', error?.name]);
    }
    return [...events, n];
  }`;
}
