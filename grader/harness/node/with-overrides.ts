import type { Context } from './node.ts';

/** Wraps a node's context in a `Proxy` that replaces some of its members. */
export function withOverrides<C extends Context>(ctx: C, overrides: Partial<Context>): C {
  return new Proxy(ctx, {
    get(target, key) {
      if (Object.hasOwn(overrides, key)) return Reflect.get(overrides, key) as unknown;
      const value: unknown = Reflect.get(target, key, target);
      return typeof value === 'function' ? (value.bind(target) as unknown) : value;
    },
  });
}
