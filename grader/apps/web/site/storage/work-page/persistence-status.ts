import { html } from '../../../viewer/elements.ts';
import { isPersistent, requestPersistence } from '../persistence.ts';

const GRANTED = "This browser has agreed to keep the site's data when space runs low.";
const DECLINED = "This browser did not agree to keep the site's data. Download your work regularly.";

/** Says whether the browser keeps the site's data when space runs low, and offers to ask it. */
export function createPersistenceStatus(): HTMLElement {
  const status = html('span', { role: 'status' });
  const button = html('button', { type: 'button', class: 'storage-button' }, 'Ask the browser to keep it');
  const show = (text: string): void => {
    status.textContent = text;
    button.hidden = text === GRANTED;
  };
  button.addEventListener('click', () => void requestPersistence().then((agrees) => show(agrees ? GRANTED : DECLINED)));
  void isPersistent().then((isKept) => isKept && show(GRANTED));
  return html('p', { class: 'work-persistence' }, [button, status]);
}
