import { html, htmlButton } from '../../viewer/elements.ts';

/** Returns an error message with a button that calls `retry`. */
export function retryNotice(message: string, retry: () => void): HTMLElement {
  const button = htmlButton('Try again', retry);
  return html('div', { class: 'notice bad retry' }, [html('p', { class: 'text' }, message), button]);
}
