import type { Problem } from './problem.ts';
import type { CallOutcome } from './row.ts';
import { wrong } from '../trace/wrong-fact.ts';

/** Checks that a row's last call writes to disk before it replies. Further writes may follow the reply. */
export function persistsBeforeReply(outcomes: readonly CallOutcome[]): Problem | undefined {
  const kinds = outcomes.at(-1)?.effects.map(({ kind }) => kind) ?? [];
  const write = kinds.indexOf('persist');
  if (write >= 0 && write < kinds.indexOf('answer')) return undefined;
  return {
    kind: 'reply-before-write',
    message:
      write < 0
        ? 'it did not write to disk; it must persist its state before replying'
        : 'it did not write to disk before replying',
    wrong: wrong.disk(),
  };
}
