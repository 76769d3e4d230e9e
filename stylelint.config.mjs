// The conventions that these rules enforce are in the Styles section of docs/code/architecture.md.
import stylelint from 'stylelint';
import { cascadeLayers } from '#styles/cascade-layers.ts';
import { KNOWN_SIZE, knownSize } from './tools/diagram-sizes.ts';
import { HAS_NEEDS_CLASS, hasNeedsClass } from './tools/has-selector-rule.ts';

const REQUIRE_LAYER = 'project/require-layer';

/** A rule outside the layers would override every rule inside them. */
const requireLayer = Object.assign(
  /** @type {import('stylelint').RuleBase} */
  () => (root, result) => {
    root.each((node) => {
      if (node.type === 'comment') return;
      if (node.type === 'atrule' && ['import', 'font-face'].includes(node.name)) return;
      const layer = node.type === 'atrule' && node.name === 'layer' && node.params;
      if (cascadeLayers.some((name) => name === layer)) return;
      const message = `Put this rule in one of these layers: ${cascadeLayers.join(', ')}`;
      stylelint.utils.report({ ruleName: REQUIRE_LAYER, result, node, message });
    });
  },
  { ruleName: REQUIRE_LAYER, messages: {} },
);

const breakpointAdvice = { message: 'Use a named breakpoint from src/styles/breakpoints.ts' };

/** Matches a size that is not relative to the parent's, before any `/ line-height`. */
const LITERAL_FONT_SIZE = /^[^/]*\d(?:rem|px|pt)\b/;

const REPEATED_PART = /([.#:][\w-]+|\[[^\]]+\])\1(?![\w-])/;
/** Matches `div + div`, `* ~ span` or a nested `+ *`: a common element, with no class on either side. */
const COMMON_SIBLING = /(?:^&?|(?:^|[\s>(])(?:[a-z]\w*|\*))\s*[+~]\s*(?:div|span|\*)(?![\w.#[-])/;

/** @type {import('stylelint').Config} */
export default {
  extends: 'stylelint-config-recommended',
  plugins: [stylelint.createPlugin(REQUIRE_LAYER, requireLayer), hasNeedsClass, knownSize],
  overrides: [{ files: ['components/shared/diagram/**/*.css'], rules: { [KNOWN_SIZE]: true } }],
  reportDescriptionlessDisables: true,
  reportNeedlessDisables: true,
  rules: {
    [REQUIRE_LAYER]: true,
    [HAS_NEEDS_CLASS]: true,
    'selector-disallowed-list': [
      [REPEATED_PART, COMMON_SIBLING],
      {
        message: (/** @type {string} */ selector) =>
          REPEATED_PART.test(selector)
            ? 'Use a later layer instead of repeating part of a selector'
            : 'Use a class or :not(:first-child). With this sibling selector, adding any element can restyle hundreds of others',
      },
    ],
    'declaration-no-important': true,
    'media-feature-name-disallowed-list': [[/width|height/], breakpointAdvice],
    'declaration-property-value-disallowed-list': [
      {
        font: [LITERAL_FONT_SIZE],
        'font-size': [LITERAL_FONT_SIZE],
        'z-index': [/^(?!auto$|var\(--z-)/],
      },
      { message: 'Use a token from src/styles/tokens.css' },
    ],
    // This rule compares selectors that never match the same element.
    'no-descending-specificity': null,
  },
};
