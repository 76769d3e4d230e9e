import { fireEvent, render } from '@testing-library/preact';
import { expect, test, vi } from 'vitest';
import { CopyButton } from '#components/shared/controls/CopyButton.tsx';

test('if the clipboard is blocked, the text to copy manually has ordinary spaces', async () => {
  vi.stubGlobal('navigator', {});
  const { getByRole, findByRole } = render(<CopyButton label="Copy" text={() => '45\u00A0s'} />);
  fireEvent.click(getByRole('button'));
  expect(await findByRole('textbox')).toHaveProperty('value', '45 s');
});
