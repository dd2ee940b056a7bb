/**
 * Replaces a module's functions with wrappers, for example to count calls or to delegate them to the reference
 * solution.
 */

export type Callable = (...args: unknown[]) => unknown;
export type Module = Readonly<Record<string, unknown>>;
/** Returns the replacement for a function. `name` may be a method path, such as `log.termAt`. */
export type FunctionWrapper = (original: Callable, name: string) => Callable;

/**
 * The name of the hook that a compiled submission exports for replacing its functions, including for calls within the
 * module.
 */
export const REPLACE_FUNCTIONS_HOOK = '$exchange';

export function wrapModuleFunctions(module: Module, wrap: FunctionWrapper): Module {
  const hook = module[REPLACE_FUNCTIONS_HOOK];
  if (typeof hook !== 'function')
    return Object.fromEntries(Object.entries(module).map(([name, value]) => [name, wrapExport(value, name, wrap)]));
  (hook as Callable)((value: unknown, name: string) => wrapExport(value, name, wrap));
  return module;
}

function wrapExport(value: unknown, name: string, wrap: FunctionWrapper): unknown {
  if (typeof value === 'function') return wrap(value as Callable, name);
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return value;
  const entries = Object.entries(value);
  if (!entries.some(([, member]) => typeof member === 'function')) return value;
  return Object.fromEntries(
    entries.map(([key, member]) => [
      key,
      typeof member === 'function' ? wrap(member as Callable, `${name}.${key}`) : (member as unknown),
    ]),
  );
}
