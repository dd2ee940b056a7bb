import { reportCaveat } from '../cluster/caveats.ts';
import { FAULT_NAME_LENGTH_MAX } from '../cluster/code-error.ts';
import { isObject } from '../kernel/plain.ts';

/**
 * Deletes the properties that code has set on the Maps and Sets of a state, as with `map[key] = value`. A cluster loses
 * them whenever it copies the state. An example can't make such a copy, which would hide the aliasing that it tests.
 */
export function dropStrayProperties(value: unknown): void {
  if (!isObject(value) || Object.isFrozen(value)) return;
  if (!(value instanceof Map || value instanceof Set)) return Object.values(value).forEach(dropStrayProperties);
  const [kind, methods] = value instanceof Map ? ['Map', 'set and get'] : ['Set', 'add and has'];
  for (const key of Object.keys(value)) {
    Reflect.deleteProperty(value, key);
    reportCaveat({
      text: `Your code stored “${key.slice(0, FAULT_NAME_LENGTH_MAX)}” as a property of a ${kind}, which is lost when the state is copied between events. Use ${methods} instead of […].`,
    });
  }
  for (const item of value.values()) dropStrayProperties(item);
}
