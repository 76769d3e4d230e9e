import { addCopyButtons } from '#components/site/copy-code.ts';
import { beforeEach, expect, test, vi } from 'vitest';

beforeEach(() => {
  document.body.innerHTML =
    '<div class="code"><div class="code-bar"></div><pre><code>npm test\n</code></pre></div><pre>output</pre>';
});

const button = (): HTMLButtonElement | null => document.querySelector('button');
const status = (): string | undefined => document.querySelector('[role="status"]')?.textContent;

test('the copy button copies a code block and announces success', async () => {
  const writeText = vi.fn<Clipboard['writeText']>(() => Promise.resolve());
  vi.stubGlobal('navigator', { clipboard: { writeText } });
  addCopyButtons(document);
  expect(document.querySelectorAll('button')).toHaveLength(1);
  button()?.click();
  await vi.waitFor(() => expect(status()).toBe('Copied'));
  expect(writeText).toHaveBeenCalledWith('npm test');
});

test('the copy button copies a block that has prompts without them', () => {
  const writeText = vi.fn<Clipboard['writeText']>(() => Promise.resolve());
  vi.stubGlobal('navigator', { clipboard: { writeText } });
  document.querySelector('pre')?.setAttribute('data-copy', 'npm start');
  addCopyButtons(document);
  button()?.click();
  expect(writeText).toHaveBeenCalledWith('npm start');
});

test('the copy button gives ordinary spaces and hyphens, and keeps the joiner in an emoji', () => {
  const writeText = vi.fn<Clipboard['writeText']>(() => Promise.resolve());
  vi.stubGlobal('navigator', { clipboard: { writeText } });
  const typed = '\uFEFFpcs\u00A0node\u202Fstand\u00ADby \u200B-\u2011all # 👩\u200D💻';
  document.querySelector('code')?.replaceChildren(typed);
  addCopyButtons(document);
  button()?.click();
  expect(writeText).toHaveBeenCalledWith('pcs node standby --all # 👩\u200D💻');
});

test('the copy button announces when the browser blocks clipboard access', async () => {
  vi.stubGlobal('navigator', {
    clipboard: { writeText: () => Promise.reject(new Error('denied')) },
  });
  addCopyButtons(document);
  button()?.click();
  await vi.waitFor(() => expect(status()).toBe('Could not copy to the clipboard'));
});

test('no copy button is added when the Clipboard API is unavailable', () => {
  vi.stubGlobal('navigator', {});
  addCopyButtons(document);
  expect(button()).toBeNull();
});
