import type { LoadedModule } from '../../harness/protocol/node-factory.ts';

/**
 * The export that lists a compiled module's top-level values, or returns undefined if the module can hide state from
 * that list. A module that can even keep state outside itself lacks the export.
 */
export const CONSTANTS_HOOK = '$constants';

/** Tells whether learners' modules still hold exactly what they held when they were loaded. */
export class ConstantWatcher {
  readonly #modules = new Set<LoadedModule>();
  readonly #originalContents = new Map<object, readonly unknown[]>();

  /** Call before any of the module's functions. */
  add(module: LoadedModule): void {
    this.#modules.add(module);
    this.recordNewObjects();
  }

  /** Call after the harness has replaced a module's exports with wrappers. */
  recordNewObjects(): void {
    // The set grows while it is iterated.
    const values = new Set([...this.#modules].flatMap((module) => constantsOf(module) ?? []));
    for (const value of values) {
      if (!isObject(value) || this.#originalContents.has(value)) continue;
      const contents = contentsOf(value);
      this.#originalContents.set(value, contents);
      for (const item of contents) values.add(item);
    }
  }

  mayHaveChanged(): boolean {
    return (
      [...this.#modules].some((module) => !constantsOf(module)) ||
      [...this.#originalContents].some(([object, original]) => !areSame(contentsOf(object), original))
    );
  }
}

function constantsOf(module: LoadedModule): readonly unknown[] | undefined {
  return (module[CONSTANTS_HOOK] as (() => readonly unknown[] | undefined) | undefined)?.();
}

function isObject(value: unknown): value is object {
  return Object(value) === value;
}

/** Lists what the object holds directly, without calling its getters. */
function contentsOf(object: object): readonly unknown[] {
  const properties = Reflect.ownKeys(object).flatMap((key) => [
    key,
    Reflect.getOwnPropertyDescriptor(object, key)?.value as unknown,
  ]);
  return [Object.isExtensible(object), ...properties, ...(object instanceof Set ? (object as Set<unknown>) : [])];
}

function areSame(a: readonly unknown[], b: readonly unknown[]): boolean {
  return a.length === b.length && a.every((item, i) => Object.is(item, b[i]));
}
