/** Removes `readonly` from a type's fields. Hot paths assign optional fields, which is much faster than spreading them. */
export type Mutable<T> = { -readonly [Key in keyof T]: T[Key] };
