import type { VNode } from 'preact';
import type { FailureReport } from '#playground';
import { StateLink } from './StateLink.tsx';

/** Following a recommendation removes its link from the page, so the focus moves to the new verdict. */
const focusVerdict = (): void => document.getElementById('failure-analysis')?.focus();

export function Recommendations({
  report: { recommendations, isComplete },
}: {
  readonly report: FailureReport;
}): VNode | null {
  if (!recommendations) return null;
  if (recommendations.length === 0)
    return (
      <p class="recommendations hint muted-label">
        {isComplete
          ? 'No change is recommended. The playground found no change that prevents a lasting outage without making another result worse.'
          : 'Checking possible changes…'}
      </p>
    );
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
