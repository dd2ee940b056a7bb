import type { StateChange } from '../harness/protocol/state-change.ts';

/** Classifies a change as an action if its first word looks like a verb, and otherwise as a field's value. */
export function guessChange(text: string): StateChange {
  return { kind: /^[a-z]+s [^→]*$/.test(text) ? 'action' : 'field', text };
}
