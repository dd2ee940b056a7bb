import type { Context } from './node.ts';

/** The same context, but for some of what it does. */
export function withInstead<C extends Context>(ctx: C, instead: Partial<Context>): C {
  return new Proxy(ctx, {
    get(target, key) {
      if (Object.hasOwn(instead, key)) return Reflect.get(instead, key) as unknown;
      const value: unknown = Reflect.get(target, key, target);
      return typeof value === 'function' ? (value.bind(target) as unknown) : value;
    },
  });
}
