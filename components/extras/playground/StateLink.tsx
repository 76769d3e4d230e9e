import { createContext, type AnchorHTMLAttributes, type VNode } from 'preact';
import { useContext } from 'preact/hooks';

/** Opens a URL fragment of the playground. Null until the page's script has started. */
export const OpenLink = createContext<((fragment: string) => Promise<void>) | null>(null);

interface StateLinkProps extends AnchorHTMLAttributes<HTMLAnchorElement> {
  readonly to: string;
  readonly onFollow?: () => void;
}

/**
 * A link to another state of the playground. Unlike a plain link, it also works if the URL already
 * has that fragment. Until the script has started, it is plain text unless it has an `href`.
 */
export function StateLink({ to, onFollow, children, ...attributes }: StateLinkProps): VNode {
  const open = useContext(OpenLink);
  const follow = (event: MouseEvent): void => {
    if (!open || event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    void open(to);
    onFollow?.();
  };
  return (
    <a {...attributes} href={open ? to : attributes.href} onClick={follow}>
      {children}
    </a>
  );
}
