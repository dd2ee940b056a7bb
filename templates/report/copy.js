// Adds a button that copies an element's text. Browsers offer the clipboard only to files and to secure pages.
for (const element of navigator.clipboard ? document.querySelectorAll('[data-copy]') : []) {
  const text = element.textContent;
  const button = Object.assign(document.createElement('button'), { type: 'button', className: 'copy' });
  const status = Object.assign(document.createElement('span'), { role: 'status', className: 'copy-status' });
  button.ariaLabel = button.title = `Copy ${text}`;
  button.addEventListener('click', async () => {
    for (const other of document.querySelectorAll('.copy-status')) other.textContent = '';
    status.textContent = await navigator.clipboard.writeText(text).then(
      () => 'Copied',
      () => 'The browser refused. Select the text to copy it.',
    );
  });
  element.after(button, status);
}
