// A Stylelint rule that keeps the diagrams to a few container sizes. Each new one multiplies the
// layouts that have to be checked, so use the nearest of these.
import stylelint from 'stylelint';

export const KNOWN_SIZE = 'project/known-size';

/** The sizes that a query may name, by container. */
const SIZES: Readonly<Record<string, string>> = {
  diagram: '0 20rem 21rem 23rem 25rem 30rem 45rem 68rem',
  canvas: '5.5rem 6.5rem 20rem 22rem 24.75rem 28rem 35rem 40rem',
  drawing: '20rem 23rem 30rem 35rem',
  slot: '4.5rem 6.75rem 7.5rem 8.5rem 10rem 12.5rem',
  stack: '3.25rem 4.25rem',
  band: '1.75rem 3.5rem 7rem 10rem',
  tallies: '3rem 4rem',
  tally: '14rem 18rem 30rem',
  '': '7.4em 11.5rem 14.25rem 17rem 23.5rem',
};

const check: stylelint.RuleBase = () => (root, result) => {
  root.walkAtRules('container', (node) => {
    const [name = ''] = /^[\w-]*/.exec(node.params) ?? [];
    const known = SIZES[name] ?? '';
    const sizes = node.params.match(/[\d.]+[a-z]*/g) ?? [];
    if (sizes.every((size) => known.split(' ').includes(size))) return;
    const message = `Use a size that tools/diagram-sizes.ts lists for this container: ${known || 'none'}`;
    stylelint.utils.report({ ruleName: KNOWN_SIZE, result, node, message });
  });
};

export const knownSize: stylelint.Plugin = stylelint.createPlugin(
  KNOWN_SIZE,
  Object.assign(check, { ruleName: KNOWN_SIZE, messages: {} }),
);
