// A Stylelint rule for `A:has(…) B`. Chromium keeps one list of every `B` on the page, and after a
// change inside any element with a `:has()` rule, restyles all of its descendants that are on that
// list. So a single `B` such as `*` or `span` slows every diagram, even if its own rule never matches.
import { resolveNestedSelector } from '@csstools/selector-resolve-nested';
import type { Node as CssNode, Rule } from 'postcss';
import parser, { type Node, type Root, type Selector } from 'postcss-selector-parser';
import stylelint from 'stylelint';

export const HAS_NEEDS_CLASS = 'project/has-needs-class';

/** The elements that diagrams are made of. */
const COMMON_TAGS = new Set('div span b i button svg g path rect line circle text use'.split(' '));

function enclosingRuleOf({ parent }: CssNode): Rule | undefined {
  return parent && (parent.type === 'rule' ? (parent as Rule) : enclosingRuleOf(parent));
}

export function resolvedSelectorsOf(rule: Rule): Root {
  const selectors = parser().astSync(rule.selector);
  const enclosing = enclosingRuleOf(rule);
  return enclosing ? resolveNestedSelector(selectors, resolvedSelectorsOf(enclosing)) : selectors;
}

const argumentsOf = (node: Node): Selector[] => (node.type === 'pseudo' ? node.nodes : []);

const containsHas = (node: Node): boolean =>
  node.value === ':has' || argumentsOf(node).some(({ nodes }) => nodes.some(containsHas));

/** The index at which the part of the selector that describes the styled element starts. */
const subjectStartOf = ({ nodes }: Selector): number =>
  nodes.findLastIndex(({ type }) => type === 'combinator') + 1;

const subjectOf = (selector: Selector): Node[] => selector.nodes.slice(subjectStartOf(selector));

const isHasOnAnotherElement = (selector: Selector): boolean =>
  selector.nodes.slice(0, subjectStartOf(selector)).some(containsHas) ||
  subjectOf(selector).some(
    (node) => node.value !== ':has' && argumentsOf(node).some(isHasOnAnotherElement),
  );

const isRare = ({ type, value = '' }: Node): boolean =>
  type === 'tag' ? !COMMON_TAGS.has(value) : ['class', 'id', 'attribute'].includes(type);

const namesItsSubject = (selector: Selector): boolean =>
  subjectOf(selector).some((node) =>
    node.value === ':is' || node.value === ':where'
      ? argumentsOf(node).every(namesItsSubject)
      : isRare(node),
  );

const check: stylelint.RuleBase = () => (root, result) => {
  root.walkRules((node) => {
    const { nodes } = resolvedSelectorsOf(node);
    if (nodes.every((selector) => !isHasOnAnotherElement(selector) || namesItsSubject(selector)))
      return;
    const message =
      'Give this element a class, or put :has() on it. With this selector, any change can restyle a whole diagram';
    stylelint.utils.report({ ruleName: HAS_NEEDS_CLASS, result, node, message });
  });
};

export const hasNeedsClass: stylelint.Plugin = stylelint.createPlugin(
  HAS_NEEDS_CLASS,
  Object.assign(check, { ruleName: HAS_NEEDS_CLASS, messages: {} }),
);
