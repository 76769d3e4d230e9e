import type { VNode } from 'preact';
import { Icon } from '../simulation/player/Icon.tsx';
import type { PlaybackButton } from '../simulation/player/PlaybackControls.tsx';

export interface NextPageLink {
  readonly label: string;
  readonly href: string;
}

interface HomeDemoControlsProps {
  readonly buttons: Readonly<Record<'middle' | 'right', PlaybackButton>>;
  readonly ready: boolean;
  readonly isHidden: boolean;
  readonly startOver: () => void;
  readonly nextPage: NextPageLink;
}

/** Renders Play, Next step, Start over and a link to the next page, each in a fixed place. */
export function HomeDemoControls(props: HomeDemoControlsProps): VNode {
  const { buttons, ready, isHidden, startOver, nextPage } = props;
  return (
    <div class="controls" role="group" aria-label="Playback" hidden={isHidden}>
      {(['middle', 'right'] as const).map((position) => {
        const { label, icon, onClick } = buttons[position];
        return (
          <button
            key={position}
            type="button"
            class="button"
            title={label}
            aria-label={label}
            disabled={!ready}
            aria-disabled={!onClick}
            onClick={() => onClick?.()}
          >
            {icon && <Icon name={icon} />}
          </button>
        );
      })}
      <button type="button" class="button second-action" disabled={!ready} onClick={startOver}>
        Start over
      </button>
      <a class="button main-action" href={nextPage.href}>
        {nextPage.label}
      </a>
    </div>
  );
}
