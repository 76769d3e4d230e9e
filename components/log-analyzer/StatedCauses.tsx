import type { VNode } from 'preact';
import type { StatedFinding } from '#log-analyzer';
import { CodeSpans } from './CodeSpans.tsx';

interface Props {
  readonly findings: readonly StatedFinding[];
  /** Returns the title of a symptom, or undefined if the page does not have it. */
  readonly symptomTitle: (slug: string) => string | undefined;
}

function Explanation({
  finding,
  symptomTitle,
}: { readonly finding: StatedFinding } & Pick<Props, 'symptomTitle'>): VNode {
  const { cause, quote, time } = finding;
  const symptom = cause.symptom === undefined ? undefined : symptomTitle(cause.symptom);
  return (
    <>
      <p>
        <CodeSpans text={cause.meaning} />
      </p>
      {(quote !== '' || time !== undefined) && (
        <blockquote>
          {time !== undefined && <b>{time} </b>}
          {quote}
        </blockquote>
      )}
      <p>
        <b>Check next:</b> <CodeSpans text={cause.nextStep} />
      </p>
      {symptom !== undefined && (
        <p>
          Related simulation: <a href={`#${cause.symptom}`}>{symptom}</a>
        </p>
      )}
      <p class="aside">
        Reference: <a href={cause.source.url}>{cause.source.title}</a>
      </p>
    </>
  );
}

/** Shows the cause that the log states, followed by the other problems that it reports. */
export function StatedCauses({ findings: [first, ...others], symptomTitle }: Props): VNode | null {
  if (!first) return null;
  return (
    <section class="finding stated" aria-labelledby="stated-cause">
      <p class="aside">
        {first.isCause ? 'Cause stated in the log' : 'Problem reported in the log'}
      </p>
      <h2 id="stated-cause">{first.cause.title}</h2>
      <Explanation finding={first} symptomTitle={symptomTitle} />
      {others.length > 0 && <h3>Also in the log</h3>}
      {others.map((finding) => (
        <details key={finding.slug}>
          <summary>{finding.cause.title}</summary>
          <Explanation finding={finding} symptomTitle={symptomTitle} />
        </details>
      ))}
    </section>
  );
}
