/** Adds an error message below a simulation that failed to load. */
export function showLoadError(island: Element): void {
  const message = document.createElement('p');
  message.className = 'simulation broken';
  message.role = 'alert';
  message.textContent =
    location.protocol === 'file:'
      ? 'This simulation cannot run when the page is opened as a local file. Start a web server in the site’s folder, for example with “npx serve”, and open the URL that it displays.'
      : 'This simulation could not be loaded. Reload the page to try again.';
  island.after(message);
  // The figure cannot follow its text, so a phone shows the stills instead.
  island.closest('.scene')?.removeAttribute('data-pinned');
}
