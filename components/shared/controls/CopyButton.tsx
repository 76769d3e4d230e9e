import type { VNode } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { copyText, withOrdinarySpaces } from '../../browser/clipboard.ts';

const CONFIRMATION_MS = 3_000;

interface CopyButtonProps {
  readonly label: string;
  /** Returns the text to copy. Null disables the button. */
  readonly text: (() => string) | null;
}

/** Shows text for the reader to copy manually. Focusing the field selects all of it. */
export function TextToCopy({ text }: { readonly text: string }): VNode {
  return (
    <textarea
      class="text-to-copy"
      readOnly
      rows={3}
      aria-label="Text to copy"
      value={withOrdinarySpaces(text)}
      onFocus={({ currentTarget }) => currentTarget.select()}
    />
  );
}

/** Copies text and confirms it. If the browser refuses, it shows the text instead. */
export function CopyButton({ label, text }: CopyButtonProps): VNode {
  const [result, setResult] = useState<{ text: string; isCopied: boolean } | null>(null);
  useEffect(() => {
    if (!result?.isCopied) return undefined;
    const timer = setTimeout(() => setResult(null), CONFIRMATION_MS);
    return () => clearTimeout(timer);
  }, [result]);
  const copy = async (value: string): Promise<void> =>
    setResult({ text: value, isCopied: await copyText(value) });
  return (
    <span class="copy-button" data-copied={result?.isCopied}>
      <button
        type="button"
        class="small"
        disabled={!text}
        onClick={() => text && void copy(text())}
      >
        {label}
      </button>
      <span aria-live="polite">
        {result &&
          (result.isCopied
            ? 'Copied'
            : 'Your browser blocked access to the clipboard. Copy this text manually:')}
      </span>
      {result?.isCopied === false && <TextToCopy text={result.text} />}
    </span>
  );
}
