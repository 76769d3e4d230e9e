// Writes a fixture article for each group of cases, with their scenarios.
import { article } from '../../figures/case-article.ts';
import { COLUMN_CASES } from './columns.ts';
import type { SubjectCase } from './generate.ts';
import { SITE_CASES } from './sites.ts';

export const SUBJECT_CASES = { columns: COLUMN_CASES, sites: SITE_CASES };

export const slugOfGroup = (group: string): string => `subject-in-${group}`;

const TEXT = 'This paragraph is about one part of the cluster, and is long enough to wrap. '.repeat(
  2,
);

const blocksOf = ({ id, detail = 'parts', moments }: SubjectCase): string[] => [
  `## ${id} cluster`,
  `<Simulation scenario="${id}" detail="${detail}" caption="The cluster." />`,
  ...moments.map(
    ({ at = 'end', focus }, index) =>
      `<Show run="fault-${index}" at="${at}" focus="${focus}" />\n${TEXT}`,
  ),
  // The next section must not push the figure away at its last cue.
  TEXT.repeat(4),
];

function scenarioFileOf({ id, scenario, moments }: SubjectCase): [path: string, source: string] {
  const runs = moments.map((moment, index) => ({
    id: `fault-${index}`,
    label: `Play failure ${index}`,
    do: moment.do,
  }));
  // JSON is valid YAML. A scenario may not have an empty list.
  const source = JSON.stringify(
    { title: id, version: 1, ...scenario, try: runs },
    (_, value: unknown) => (Array.isArray(value) && value.length === 0 ? undefined : value),
    2,
  );
  return [`content/scenarios/${id}.yaml`, source];
}

export const subjectArticles = (): [path: string, source: string][] =>
  Object.entries(SUBJECT_CASES).flatMap(([group, cases]) => [
    article(slugOfGroup(group), cases.flatMap(blocksOf)),
    ...cases.map(scenarioFileOf),
  ]);
