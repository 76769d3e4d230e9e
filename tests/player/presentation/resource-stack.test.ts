import { expect, test } from 'vitest';
import type { ResourceBoxView } from '#presentation';
import { cluster } from '../../model/support/cluster.ts';
import { START } from '../../model/support/scenario.ts';
import { frameOfExecution } from './support/frames.ts';

/** True if the first box sits directly on the second. */
function restsOn(
  { gridArea: upper }: ResourceBoxView,
  { gridArea: lower }: ResourceBoxView,
): boolean {
  return upper[3] === lower[1] && upper[0] < lower[2] && lower[0] < upper[2];
}

function overlap({ gridArea: a }: ResourceBoxView, { gridArea: b }: ResourceBoxView): boolean {
  return a[0] < b[2] && b[0] < a[2] && a[1] < b[3] && b[1] < a[3];
}

test('in the diagram, each resource is drawn directly above the resources that it depends on and no others', () => {
  const { execution, plan } = cluster().run();
  const boxes = frameOfExecution(execution, START).nodes[0]?.resources ?? [];
  const stackedPairs = boxes.flatMap((box) =>
    boxes.filter((other) => restsOn(box, other)).map((other) => `${box.id} ${other.id}`),
  );
  const dependencyPairs = plan.mainGroup.resources.flatMap(({ id, dependsOn }) =>
    dependsOn.map((provider) => `${id} ${provider}`),
  );
  expect(boxes).toHaveLength(plan.mainGroup.resources.length);
  expect(stackedPairs.toSorted()).toEqual(dependencyPairs.toSorted());
  for (const [index, box] of boxes.entries())
    expect(boxes.slice(index + 1).filter((other) => overlap(box, other))).toEqual([]);
});

test('resources that cannot be stacked by dependency, such as two databases on one disk, are grouped by category', () => {
  const { execution } = cluster({ secondDatabase: true }).run();
  const [owner] = frameOfExecution(execution, START).nodes;
  expect(owner?.resources.map(({ id }) => id)).toContain('Database');
});
