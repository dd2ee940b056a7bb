import type { JSX } from 'preact';
import { splitAtFormulas } from '../../../../base/text/formulas.ts';

/** Keeps each short formula of a text on one line. */
export function withFormulas(text: string): JSX.Element {
  const parts = splitAtFormulas(text).map((part, i) => (i % 2 === 1 ? <span class="formula">{part}</span> : part));
  return <span>{parts}</span>;
}
