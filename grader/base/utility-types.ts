/** Removes `readonly` from a type's fields. Hot paths assign optional fields, which is much faster than spreading them. */
export type Mutable<T> = { -readonly [Key in keyof T]: T[Key] };

type KeysOf<Union> = Union extends unknown ? keyof Union : never;

/**
 * Adds to each member of a union the other members' fields, as optional `never`. A value can't mix two members, and
 * reading another member's field gives undefined.
 */
export type ExclusiveUnion<Union, AllKeys extends PropertyKey = KeysOf<Union>> = Union extends unknown
  ? Union & { readonly [Key in Exclude<AllKeys, keyof Union>]?: never }
  : never;
