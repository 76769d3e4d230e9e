import type { ComponentChildren, VNode } from 'preact';

interface SiteOutlineProps {
  readonly name: string;
  readonly children: ComponentChildren;
}

/** Draws a labelled frame around the nodes and witness in one site. */
export function SiteOutline({ name, children }: SiteOutlineProps): VNode {
  return (
    <div class="site-frame">
      <span class="site-name" data-term="site">
        {name}
      </span>
      {children}
    </div>
  );
}

interface SiteLinkProps {
  readonly isConnected: boolean;
  /** True if the link is clickable. */
  readonly isLive: boolean;
}

/** Draws the network link between two sites, with a button to cut or restore it. */
export function InterSiteNetworkLink({ isConnected, isLive }: SiteLinkProps): VNode {
  const verb = isConnected ? 'cut' : 'mend';
  return (
    <div class="site-link" data-part="link" data-whole={isConnected}>
      {isLive ? (
        <span class="link-toggle" data-part="link" data-press={`${verb} link`}>
          {isConnected ? 'Cut the link' : 'Restore link'}
        </span>
      ) : (
        <span>{isConnected ? 'link' : 'link down'}</span>
      )}
    </div>
  );
}
