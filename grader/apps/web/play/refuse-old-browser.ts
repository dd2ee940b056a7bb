import { checkBrowser } from '../features/browser-support.ts';

/** Replaces the `grade play` page with a message if the browser is too old. Import this module before all others. */

const error = checkBrowser();
if (error) {
  (document.querySelector('main') ?? document.body).textContent = error.message;
  throw error;
}
