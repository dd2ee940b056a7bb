import { escapeText } from '../../support/escape.ts';
import { wrap } from '../../report/terminal/wrap.ts';
import type { Session } from '../session.ts';

/** Prints a sentence, in the place of whatever went on. */
export function say({ terminal }: Session, sentence: string): void {
  terminal.status(null);
  terminal.print(wrap(escapeText(sentence), terminal.width));
}
