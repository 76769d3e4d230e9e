import type { VNode } from 'preact';
import { describeEvidenceList, type LogAnalysis } from '#log-analyzer';
import type { ListedSymptom } from './page-content.ts';

type Props = Pick<LogAnalysis<ListedSymptom>, 'rankedCauses' | 'inferredIds'>;

/** Links to each possible cause, and says which of its events are in the log and which are missing. */
export function RankedCauseList({ rankedCauses, inferredIds }: Props): VNode {
  return (
    <>
      {rankedCauses.map(({ cause, matchedEvidence, missing }) => (
        <li key={cause.slug} class="cause page-card">
          <a href={`#${cause.slug}`}>{cause.title}</a>
          <p>{cause.explanation}</p>
          <p class="aside muted-label">
            This could be the cause of {describeEvidenceList(matchedEvidence, inferredIds)}.
            {missing.length > 0 &&
              ` If this is the cause, your logs may also contain ${describeEvidenceList(missing.slice(0, 4))}.`}
          </p>
        </li>
      ))}
    </>
  );
}
