/**
 * An immutable dictionary as plain data, for a checker's state. Later layers override earlier ones, and an update copies
 * only the last. Spreading a single record would take minutes on a run with thousands of keys.
 */
export type LayeredRecord<Value> = readonly Readonly<Record<string, Value>>[];

/** Large enough that a model-checked record fits in one layer, so that equal contents compare equal. */
const LAYER_SIZE = 32;

export function lookUp<Value>(record: LayeredRecord<Value>, key: string): Value | undefined {
  return record.findLast((layer) => Object.hasOwn(layer, key))?.[key];
}

export function withEntry<Value>(record: LayeredRecord<Value>, key: string, value: Value): LayeredRecord<Value> {
  const last = record.at(-1);
  if (!last || Object.keys(last).length >= LAYER_SIZE) return [...record, { [key]: value }];
  return record.with(-1, { ...last, [key]: value });
}
