import { nearest } from './nearest.ts';

/** Returns advice for a misspelled word: the closest known word, or all of them if none is close. */
export function suggestion(word: string, known: readonly string[]): string {
  const closest = nearest(word, known);
  return closest === null ? `Use one of: ${known.join(', ')}.` : `Did you mean \`${closest}\`?`;
}

/** Returns a message for each field that is not known. `subject` names the value in it. */
export function unknownFields(value: object, known: readonly string[], subject: string): readonly string[] {
  return Object.keys(value)
    .filter((key) => !known.includes(key))
    .map((key) => `${subject} has an unknown field \`${key}\`. ${suggestion(key, known)}`);
}
