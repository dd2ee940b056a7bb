import type { JSX } from 'preact';

export const CODE_SYMBOL_MEANING = 'your code ran';

/** The symbol of an event in which the learner's code ran. */
export function CodeSymbol(): JSX.Element {
  return <span class="code-symbol" role="img" aria-label={CODE_SYMBOL_MEANING} />;
}
