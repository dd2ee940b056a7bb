import * as v from 'valibot';

/*
 * Helpers for the schemas of stored data. Check with `v.is` and keep the original value, because the output of
 * `v.parse` drops or reorders unknown fields.
 */

export function integerFrom(min: number): v.GenericSchema<number> {
  return v.pipe(v.number(), v.integer(), v.minValue(min));
}

/** Unlike `v.record`, this rejects arrays, and also checks keys such as `constructor`. */
export function recordOf<T>(item: v.GenericSchema<T>): v.GenericSchema<Readonly<Record<string, T>>> {
  return v.custom(
    (value) =>
      typeof value === 'object' &&
      value !== null &&
      !Array.isArray(value) &&
      Object.values(value).every((one) => v.is(item, one)),
  );
}

/** The compiler checks that the schema has the required fields of T. */
export function typeGuard<T>(schema: v.GenericSchema<T>): (value: unknown) => value is T {
  return (value) => v.is(schema, value);
}
