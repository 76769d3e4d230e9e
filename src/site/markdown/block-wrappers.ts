import { satteriHeadingIdsPlugin } from '@astrojs/markdown-satteri';
import { defineHastPlugin } from 'satteri';
import { avoidLayoutId } from '#authoring';
import { fold } from './appendix.ts';
import { hastElement, type HastContent } from './html.ts';
import { tablesPlugin } from './tables.ts';

/** Assigns heading IDs early, because the self-links need them before Astro would add them. */
const headingIdsPlugin = satteriHeadingIdsPlugin();

const layoutIdsPlugin = defineHastPlugin({
  name: 'layout-ids',
  element: {
    filter: ['h1', 'h2', 'h3', 'h4', 'h5', 'h6'],
    visit(node, context) {
      const { id } = node.properties;
      if (typeof id === 'string') context.setProperty(node, 'id', avoidLayoutId(id));
    },
  },
});

/** True for an empty element with an ID, such as the old anchor of a renamed heading. */
const isEmptyAnchor = (child: HastContent): boolean =>
  child.type === 'element' && child.children.length === 0 && 'id' in child.properties;

const containsLink = (child: HastContent): boolean =>
  child.type === 'element' && ('href' in child.properties || child.children.some(containsLink));

/**
 * Makes each heading a link to itself, unless it contains a link, because links cannot be nested.
 * Empty anchors stay outside the link.
 */
const headingLinksPlugin = defineHastPlugin({
  name: 'headings',
  element: {
    filter: ['h2', 'h3', 'h4'],
    visit(node, context) {
      const { id } = node.properties;
      if (typeof id !== 'string') return;
      if (id === 'footnote-label') context.setProperty(node, 'className', null);
      else if (!node.children.some(containsLink)) {
        const headingContent = node.children.filter((child) => !isEmptyAnchor(child));
        const link = hastElement('a', { href: `#${id}` }, headingContent);
        context.replaceNode(node, {
          ...node,
          children: [...node.children.filter(isEmptyAnchor), link],
        });
      }
    },
  },
});

/** Turns the footnotes into a folded list of sources. */
const sourcesListPlugin = defineHastPlugin({
  name: 'sources',
  element: {
    filter: ['section'],
    visit(node, context) {
      if (!('dataFootnotes' in node.properties)) return;
      const [heading, ...list] = node.children;
      if (!heading) return;
      const properties = { ...node.properties, className: ['footnotes', 'sources'] };
      context.replaceNode(node, { ...node, properties, children: [fold(heading, list)] });
    },
  },
});

/** Names a footnote's link for screen readers, which would otherwise read a bare number. */
const sourceLinksPlugin = defineHastPlugin({
  name: 'source-links',
  element: {
    filter: ['a'],
    visit(node, context) {
      const [number] = node.children;
      if (!('dataFootnoteRef' in node.properties) || number?.type !== 'text') return;
      context.setProperty(node, 'ariaLabel', `Source ${number.value}`);
      context.setProperty(node, 'ariaDescribedBy', null);
    },
  },
});

export const blockWrapperPlugins = [
  headingIdsPlugin,
  layoutIdsPlugin,
  headingLinksPlugin,
  tablesPlugin,
  sourcesListPlugin,
  sourceLinksPlugin,
];
