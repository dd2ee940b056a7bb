/** A module's functions with others in their place: ones that count calls, or that let the reference answer. */

export type Callable = (...args: unknown[]) => unknown;
export type Module = Readonly<Record<string, unknown>>;
/** What stands in the place of a function; its name may be that of a method, such as `log.termAt`. */
export type Instead = (yours: Callable, name: string) => Callable;

/** Under this name a compiled submission exports what puts others in the place of its functions, also where it calls them itself. */
export const EXCHANGE = '$exchange';

export function exchangeFunctions(module: Module, instead: Instead): Module {
  const exchange = module[EXCHANGE];
  if (typeof exchange !== 'function')
    return Object.fromEntries(Object.entries(module).map(([name, value]) => [name, exchanged(value, name, instead)]));
  (exchange as Callable)((value: unknown, name: string) => exchanged(value, name, instead));
  return module;
}

function exchanged(value: unknown, name: string, instead: Instead): unknown {
  if (typeof value === 'function') return instead(value as Callable, name);
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return value;
  const entries = Object.entries(value);
  if (!entries.some(([, one]) => typeof one === 'function')) return value;
  return Object.fromEntries(
    entries.map(([key, one]) => [
      key,
      typeof one === 'function' ? instead(one as Callable, `${name}.${key}`) : (one as unknown),
    ]),
  );
}
