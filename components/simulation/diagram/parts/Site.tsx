import type { ComponentChildren, VNode } from 'preact';

interface SiteProps {
  readonly name: string;
  /** The site's position in its layout. */
  readonly place?: number;
  readonly children: ComponentChildren;
}

/** Draws a site as a shaded area around its servers. */
export function Site({ name, place, children }: SiteProps): VNode {
  return (
    <div class="site-area" data-place={place}>
      {children}
      <b data-term="site">{name}</b>
    </div>
  );
}
