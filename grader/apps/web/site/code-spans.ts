import { html } from '../viewer/elements.ts';

/** Renders the parts between backticks as code. */
export function withCodeSpans(text: string): readonly (string | Node)[] {
  return text.split(/`([^`]+)`/).map((part, i) => (i % 2 === 1 ? html('code', { translate: 'no' }, part) : part));
}
