import type { StateChange } from '../harness/protocol/state-change.ts';

/** Takes a text for an action if its first word looks like a verb. */
export function guessChange(text: string): StateChange {
  return { kind: /^[a-z]+s [^→]*$/.test(text) ? 'action' : 'field', text };
}
