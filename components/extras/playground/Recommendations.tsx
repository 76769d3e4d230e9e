import type { VNode } from 'preact';
import type { FailureReport } from '#playground';
import { isLasting } from '#widgets/failure-report.ts';
import { StateLink } from './StateLink.tsx';

/** Following a recommendation removes its link from the page, so the focus moves to the new verdict. */
const focusVerdict = (): void => document.getElementById('failure-analysis')?.focus();

function describeNoRecommendation({ isComplete, singles }: FailureReport): string {
  if (!isComplete) return 'Checking double failures and possible changes…';
  return singles.some(isLasting)
    ? 'A single failure can still stop the service. The playground found no single change to the nodes, votes or witness that prevents this without making another result worse.'
    : 'No change is recommended. The playground found no change that prevents a lasting outage without making another result worse.';
}

export function Recommendations({ report }: { readonly report: FailureReport }): VNode | null {
  const { recommendations } = report;
  if (!recommendations) return null;
  if (recommendations.length === 0)
    return <p class="recommendations hint muted-label">{describeNoRecommendation(report)}</p>;
  return (
    <ol class="recommendations" aria-label="Recommended changes">
      {recommendations.map(({ title, benefit, tradeOff, isNetLoss, href }, index) => (
        <li key={title}>
          <b>
            {isNetLoss ? 'Trade-off' : index === 0 ? 'Recommended' : 'Also consider'}: {title}.
          </b>{' '}
          {benefit} {tradeOff}{' '}
          <StateLink class="needs-script" to={href} onFollow={focusVerdict}>
            Try this change
          </StateLink>
        </li>
      ))}
    </ol>
  );
}
