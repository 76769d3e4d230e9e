import type { ComponentChildren, VNode } from 'preact';
import { Label } from '../Part.tsx';

interface SiteProps {
  readonly name: string;
  /** The site's position in its layout. */
  readonly position?: number;
  /** True if the site's Hub Transport server was lost with it. */
  readonly hasLostHub?: boolean;
  readonly children: ComponentChildren;
}

/** Draws a site as a shaded area around its servers. */
export function Site({ name, position, hasLostHub, children }: SiteProps): VNode {
  return (
    <div class="site-area" data-place={position}>
      {children}
      <span class="site-caption">
        <b data-term="site">{name}</b>{' '}
        {hasLostHub && (
          <i data-term="hub transport" data-tone="failed">
            <Label full="✕ Hub Transport lost" short="✕ Hub lost" />
          </i>
        )}
      </span>
    </div>
  );
}
