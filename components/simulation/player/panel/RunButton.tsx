import type { VNode } from 'preact';
import { useLayoutEffect, useState } from 'preact/hooks';
import { SuggestedActionButton } from './SuggestedActions.tsx';
import type { SuggestedAction } from './narration-props.ts';

/** A tap this soon after the main button has replaced Skip was meant for Skip. */
const LATE_TAP_MS = 700;

/** One element is both Skip and the main button, so it keeps the focus from press to press. */
export function RunButton({
  isMain,
  ...action
}: SuggestedAction & { readonly isMain: boolean }): VNode {
  const [wasSkip, setWasSkip] = useState(!isMain);
  useLayoutEffect(() => {
    if (!isMain) return setWasSkip(true);
    const timer = setTimeout(() => setWasSkip(false), LATE_TAP_MS);
    return () => clearTimeout(timer);
  }, [isMain]);
  const variant = isMain ? `button main-action ${wasSkip ? 'ignores-taps' : ''}` : 'text-button';
  return <SuggestedActionButton class={`run-action ${variant}`} {...action} />;
}
