/** An object with more fields than this is a dictionary, such as a key-value store, and each field counts as an item. */
const RECORD_FIELDS_MAX = 30;

/** Counts the items in all the arrays, Maps, Sets and dictionaries of a plain value. */
export function countItems(value: unknown): number {
  if (typeof value !== 'object' || value === null) return 0;
  const isCollection = Array.isArray(value) || value instanceof Map || value instanceof Set;
  const items: unknown[] = isCollection ? [...value.values()] : Object.values(value);
  const ownItems = isCollection || items.length > RECORD_FIELDS_MAX ? items.length : 0;
  return items.reduce((count: number, item) => count + countItems(item), ownItems);
}
