import { html } from '../../viewer/elements.ts';
import { button } from './app-page.ts';

/** Renders a button for each `[value, text]` pair, of which one is pressed. */
export function viewSwitch(
  label: string,
  views: readonly (readonly [string, string])[],
  chosen: string,
  onChange: (value: string) => void,
): HTMLElement {
  const press = (pressed: string): void => {
    for (const one of buttons) one.setAttribute('aria-pressed', String(one.value === pressed));
  };
  const buttons = views.map(([value, text]) => {
    const element = button(text, () => {
      press(value);
      onChange(value);
    });
    element.value = value;
    return element;
  });
  press(chosen);
  return html('div', { 'class': 'switch', 'role': 'group', 'aria-label': label }, buttons);
}
