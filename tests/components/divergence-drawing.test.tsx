import { render } from '@testing-library/preact';
import { expect, test } from 'vitest';
import { DivergenceDrawing } from '#components/widgets/replication-limits/ccr-drawings.tsx';

// TechNet bb288910: only divergence within the depth of lost log resilience is repaired automatically.
test.each([
  { lost: 3, isRepaired: false, differing: 3 },
  { lost: 6, isRepaired: true, differing: 0 },
  { lost: 12, isRepaired: true, differing: 12 },
])(
  '$differing of $lost lost logs differ if isRepaired is $isRepaired',
  ({ lost, isRepaired, differing }) => {
    render(
      <DivergenceDrawing
        picture={{ lost, depth: 10, newest: 20 }}
        isImmediate
        isPreview={false}
        isRepaired={isRepaired}
      />,
    );
    const count = (state: string): number =>
      document.querySelectorAll(`.log-pair[data-state="${state}"]`).length;
    expect(count('diverged') + count('applied')).toBe(differing);
    expect(count('applied')).toBe(Math.max(0, lost - 10));
    const boxes = (state: string): number =>
      document.querySelectorAll(`.log-box[data-state="${state}"]`).length;
    expect([boxes('lost'), boxes('unused')]).toEqual([differing, lost > 10 ? 2 : 0]);
  },
);

test('the close-up of a repair keeps the discarded logs in view, with their drafts', () => {
  render(
    <DivergenceDrawing
      picture={{ lost: 3, depth: 10, newest: 20 }}
      isImmediate
      isRepaired
      isPreview={false}
    />,
  );
  expect(document.querySelectorAll('[data-logs="discarded"] [href="#change-edit"]')).toHaveLength(
    3,
  );
});

test.each([false, true])('one lost log has one draft, with isRepaired %s', (isRepaired) => {
  const picture = { lost: 1, depth: 10, newest: 20 };
  render(
    <DivergenceDrawing
      picture={picture}
      isImmediate
      isRepaired={isRepaired}
      isPreview={!isRepaired}
    />,
  );
  const drafts = [...document.querySelectorAll('.numbered-log:has([href="#change-edit"])')];
  expect(drafts.map(({ textContent }) => textContent)).toEqual(['#20']);
});
