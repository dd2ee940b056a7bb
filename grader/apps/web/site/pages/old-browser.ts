import { checkBrowser } from '../../features/browser-support.ts';

// This is a script of its own, because the others may fail to load in such a browser.
const error = checkBrowser();
const notice = document.getElementById('old-browser');
if (error && notice) {
  notice.textContent = error.message;
  notice.hidden = false;
}
