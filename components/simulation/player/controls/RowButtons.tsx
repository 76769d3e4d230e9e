import type { VNode } from 'preact';
import { announceRunStart, type Offer } from '../../../article/index.ts';
import { Icon } from '../../../shared/controls/Icon.tsx';
import type { MenuState } from './panel-state.ts';

interface BreakButtonProps {
  readonly menu: MenuState;
  readonly ready: boolean;
  readonly label?: string | undefined;
}

/** Opens the tray of failures. */
export function BreakButton({ menu, ready, label = 'Break something' }: BreakButtonProps): VNode {
  return (
    <button
      type="button"
      class="tool"
      data-opens="actions"
      aria-haspopup="dialog"
      aria-expanded={menu.opened === 'actions'}
      disabled={!ready}
      onClick={() => menu.toggle('actions')}
    >
      <Icon name="bolt" />
      {label}
    </button>
  );
}

/** Switches between the reader's run and the text. */
export function OfferButton({ id, label, accept }: Offer): VNode {
  const select = (click: Event): void => {
    announceRunStart(click.currentTarget as HTMLElement);
    accept();
  };
  return (
    <button type="button" class="tool" data-offers={id} onClick={select}>
      {label}
    </button>
  );
}
