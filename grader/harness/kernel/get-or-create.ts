/** A `Map` or a `WeakMap`. */
interface Store<Key, Value> {
  get(key: Key): Value | undefined;
  set(key: Key, value: Value): unknown;
}

/**
 * Returns the key's value. If it has none, first stores the result of `create`. Not every supported browser has
 * `getOrInsertComputed`.
 */
export function getOrCreate<Key, Value>(store: Store<Key, Value>, key: Key, create: () => NoInfer<Value>): Value {
  let value = store.get(key);
  if (value === undefined) store.set(key, (value = create()));
  return value;
}
